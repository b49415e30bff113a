import { ChevronDown, CircleX } from 'lucide'
import type { ComponentProps, ReactNode } from 'react'
import { t } from '#lib/translation/t'
import { cx } from './cx.ts'
import { Icon } from './icon.tsx'

export type FieldProps = {
  name: string
  label: ReactNode
  hint?: ReactNode
  errors?: string[] | undefined
  optional?: boolean
  /** A prefix that keeps the fields' ids unique if a page has two forms. Pass the same value to FormErrors. */
  scope?: string | undefined
}

type ControlProps = {
  id: string
  name: string
  'aria-describedby'?: string
  'aria-invalid'?: true
}

/** The id of a field's control, which FormErrors links to. */
export function fieldId(name: string, scope = 'field'): string {
  return `${scope}-${name}`
}

function controlProps({ name, hint, errors, scope }: FieldProps): ControlProps {
  const id = fieldId(name, scope)
  const described = cx(errors?.length ? `${id}-error` : null, hint ? `${id}-hint` : null)
  return {
    id,
    name,
    ...(described && { 'aria-describedby': described }),
    ...(errors?.length && { 'aria-invalid': true as const }),
  }
}

export function HintAndErrors({ id, hint, errors }: { id: string } & Pick<FieldProps, 'hint' | 'errors'>): ReactNode {
  return (
    <>
      {hint ? (
        <p id={`${id}-hint`} className="field-hint">
          {hint}
        </p>
      ) : null}
      {errors?.length ? (
        <p id={`${id}-error`} className="field-error">
          <Icon of={CircleX} />
          <span>{errors.join(' ')}</span>
        </p>
      ) : null}
    </>
  )
}

type Props = FieldProps & { children: (control: ControlProps) => ReactNode }

/** Wraps any form control with its label, hint and errors. `children` gets the id and ARIA props for the control. */
export function Field({ children, ...field }: Props): ReactNode {
  const control = controlProps(field)
  return (
    <div className="field">
      <label htmlFor={control.id} className="field-label">
        {field.label}
        {field.optional ? <span className="field-optional"> {t('optional')}</span> : null}
      </label>
      {children(control)}
      <HintAndErrors id={control.id} hint={field.hint} errors={field.errors} />
    </div>
  )
}

function splitFieldProps<P extends FieldProps>({ name, label, hint, errors, optional, scope, ...rest }: P) {
  return { field: { name, label, hint, errors, scope, ...(optional && { optional }) }, rest }
}

/** A text field with its label. Uncontrolled: use `defaultValue`. */
export function TextInput(props: FieldProps & Omit<ComponentProps<'input'>, keyof FieldProps | 'id'>): ReactNode {
  const { field, rest } = splitFieldProps(props)
  return (
    <Field {...field}>
      {(control) => <input dir="auto" {...rest} {...control} className={cx('input', rest.className)} />}
    </Field>
  )
}

/** A multi-line text field with its label. Grows with its text, in browsers that support it. */
export function TextArea(props: FieldProps & Omit<ComponentProps<'textarea'>, keyof FieldProps | 'id'>): ReactNode {
  const { field, rest } = splitFieldProps(props)
  return (
    <Field {...field}>
      {(control) => <textarea dir="auto" {...rest} {...control} className={cx('input', rest.className)} />}
    </Field>
  )
}

export function Select(props: FieldProps & Omit<ComponentProps<'select'>, keyof FieldProps | 'id'>): ReactNode {
  const { field, rest } = splitFieldProps(props)
  return (
    <Field {...field}>
      {(control) => (
        <span className="select">
          <select {...rest} {...control} className={cx('input', rest.className)} />
          <Icon of={ChevronDown} />
        </span>
      )}
    </Field>
  )
}

/** A checkbox with its label. Browsers send nothing for one that is not checked. */
export function Checkbox(
  props: FieldProps & Omit<ComponentProps<'input'>, keyof FieldProps | 'id' | 'type'>,
): ReactNode {
  const { field, rest } = splitFieldProps(props)
  const control = controlProps(field)
  return (
    <div className="checkbox">
      <input type="checkbox" {...rest} {...control} />
      <div>
        <label htmlFor={control.id}>{field.label}</label>
        <HintAndErrors id={control.id} hint={field.hint} errors={field.errors} />
      </div>
    </div>
  )
}

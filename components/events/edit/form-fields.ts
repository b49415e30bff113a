import type { FieldProps } from '#components/ui/field.tsx'
import { questionRows } from '#lib/events/form/rules'
import type { FormState, FormValues } from '../../desk/form-state.ts'
import { openedWith } from '../../desk/saved-values.ts'

/** The fields of the form of an event or a series. */
export type Fields = {
  /** The props of one of them. */
  field: (name: string) => Pick<FieldProps, 'scope' | 'name' | 'errors'> & { defaultValue: string | undefined }
  /** The values that the form was rendered with. */
  typed: FormValues
  /** Whether a field whose name starts like one of these has an error. */
  hasError: (...names: string[]) => boolean
}

/** The fields with their saved values, or those of a refused save. */
export function fieldsOf(scope: string, saved: FormValues, { values, failure }: FormState): Fields {
  const typed: FormValues = { ...saved, opened: openedWith(saved), ...questionRows(saved.questions ?? ''), ...values }
  const errors = failure?.fields ?? {}
  return {
    typed,
    field: (name) => ({ scope, name, defaultValue: typed[name], errors: errors[name] }),
    hasError: (...names) => Object.keys(errors).some((wrong) => names.some((name) => wrong.startsWith(name))),
  }
}

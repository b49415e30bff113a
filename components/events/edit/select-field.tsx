import type { ReactNode } from 'react'
import { Select } from '#components/ui/field.tsx'
import type { EventFormFields } from './event-form-state.ts'

type Props = ReturnType<EventFormFields['field']> & {
  label: string
  hint?: string
  options: readonly (readonly [string, string])[]
}

/** A select whose options are given as [value, label] pairs. */
export function SelectField({ options, ...field }: Props): ReactNode {
  return (
    // React resets a select after a form action. Changing the key remounts it with the new default value.
    <Select key={field.defaultValue} {...field}>
      {options.map(([value, label]) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))}
    </Select>
  )
}

'use client'

import { type ReactNode, useActionState } from 'react'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { type FormAction, untouched } from './form-state.ts'

/** A form with one button and hidden fields. Shows errors above the button. Works without JavaScript. */
export function ActionForm({
  action,
  fields,
  className,
  children,
}: {
  action: FormAction
  fields: Record<string, string>
  className?: string
  children: ReactNode
}): ReactNode {
  const [state, submit] = useActionState(action, untouched)
  return (
    <form action={submit} className={className}>
      <FormErrors failure={state.failure} />
      {Object.entries(fields).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      {children}
    </form>
  )
}

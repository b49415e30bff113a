'use client'

import { type ReactNode, useActionState } from 'react'
import { TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { type FormAction, untouched } from '../../desk/form-state.ts'

/** Requests a change of email address. */
export function AddressForm({ action }: { action: FormAction }): ReactNode {
  const [state, submit] = useActionState(action, untouched)
  return (
    <form action={submit} className="grid max-w-[28rem] gap-5">
      <FormErrors failure={state.failure} scope="address" />
      <TextInput
        key={state.values.email}
        scope="address"
        name="email"
        type="email"
        label="New email address"
        hint="We’ll email both addresses. The change takes effect once you’ve confirmed from both."
        autoComplete="off"
        required
        defaultValue={state.values.email}
        errors={state.failure?.fields?.email}
      />
      <div>
        <SubmitButton variant="secondary">Change email address</SubmitButton>
      </div>
    </form>
  )
}

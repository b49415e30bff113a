'use client'

import { type ReactNode, useActionState } from 'react'
import { Checkbox, TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { type FormAction, untouched } from '../desk/form-state.ts'

/**
 * The final confirmation before an account is deleted: the typed email address, and whether to delete topics and notes too.
 */
export function ForgetForm({ action }: { action: FormAction }): ReactNode {
  const [state, submit] = useActionState(action, untouched)
  const { values, failure } = state
  return (
    <form action={submit} className="grid gap-5">
      <FormErrors failure={failure} scope="forget" />
      <Checkbox
        key={`words ${values.words}`}
        scope="forget"
        name="words"
        label="Delete the text of my topics and notes, too"
        hint="On boards, this replaces the titles of your topics and deletes your notes. Anonymous topics stay, since removing them would show whose they were. Published notes, drafts that someone has edited, and reports under the code of conduct stay, too."
        defaultChecked={values.words === 'on'}
      />
      <TextInput
        key={`email ${values.email}`}
        scope="forget"
        name="email"
        type="email"
        label="Type your email address to confirm"
        autoComplete="off"
        required
        defaultValue={values.email}
        errors={failure?.fields?.email}
      />
      <div>
        <SubmitButton variant="danger">Delete my account</SubmitButton>
      </div>
    </form>
  )
}

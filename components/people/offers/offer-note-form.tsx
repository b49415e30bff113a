'use client'

import { type ReactNode, useActionState } from 'react'
import { ErrorSummary } from '#components/desk/error-summary.tsx'
import { TextArea } from '#components/ui/field.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import { type FormAction, untouched } from '../../desk/form-state.ts'

/** Adds a note that only organizers read. */
export function OfferNoteForm({ who, id, action }: { who: string; id: string; action: FormAction }): ReactNode {
  const [state, submit] = useActionState(action, untouched)
  const { failure, values } = state
  return (
    <form action={submit} className="grid gap-6">
      <UnsavedDraft who={who} name={`note ${id}`} answer={state} />
      <ErrorSummary failure={failure} scope="note" />
      <input type="hidden" name="id" value={id} />
      <TextArea
        scope="note"
        name="text"
        label="New note"
        hint="Only organizers see it, and the person if they download their data."
        rows={3}
        required
        defaultValue={values.text}
        errors={failure?.fields?.text}
      />
      <div>
        <SubmitButton variant="secondary">Add note</SubmitButton>
      </div>
    </form>
  )
}

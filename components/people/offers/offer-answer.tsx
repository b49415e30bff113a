'use client'

import { type ReactNode, useActionState } from 'react'
import { ErrorSummary } from '#components/desk/error-summary.tsx'
import { TextArea } from '#components/ui/field.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import { type FormAction, untouched } from '../../desk/form-state.ts'

/** Emails the person who made an offer. */
export function OfferAnswer({
  who,
  action,
  id,
  seen,
  replyTo,
}: {
  /** The id of the signed-in organizer, for the draft. */
  who: string
  action: FormAction
  id: string
  /** How many emails about the offer the page shows. */
  seen: number
  replyTo: string
}): ReactNode {
  const [state, submit] = useActionState(action, untouched)
  const { failure, values } = state
  const what = seen === 0 ? 'answer' : 'email'
  return (
    <form action={submit} className="grid gap-6">
      <UnsavedDraft who={who} name={`answer ${id}`} answer={state} />
      <ErrorSummary failure={failure} scope="answer" />
      <input type="hidden" name="id" value={id} />
      <input key={seen} type="hidden" name="seen" value={seen} readOnly />
      <TextArea
        scope="answer"
        name="text"
        label={`Your ${what}`}
        hint={`We’ll email it exactly as you write it. Replies go to ${replyTo}.`}
        rows={6}
        required
        defaultValue={values.text}
        errors={failure?.fields?.text}
      />
      <div>
        <SubmitButton>Send {what}</SubmitButton>
      </div>
    </form>
  )
}

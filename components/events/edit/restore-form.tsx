'use client'

import { type ReactNode, useActionState } from 'react'
import { ConfirmChange } from '#components/events/edit/confirm-change.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { Confirmation } from '#lib/events/changes/view'
import { type FormAction, untouched } from '../../desk/form-state.ts'

/** Restores a canceled event. Says first what follows from that. */
export function RestoreForm({
  action,
  eventId,
  confirmation,
}: {
  action: FormAction
  eventId: string
  confirmation: Confirmation
}): ReactNode {
  const [state, submit] = useActionState(action, untouched)
  return (
    <details className="fold" open={state.failure !== null}>
      <summary>Is it back on?</summary>
      <form action={submit} className="mt-2 grid max-w-[46rem] gap-5">
        <FormErrors failure={state.failure} scope="restore" />
        <input type="hidden" name="id" value={eventId} />
        <p>People keep their seats and places on the waitlist.</p>
        <ConfirmChange confirmation={confirmation} state={state} scope="restore" />
        <div>
          <SubmitButton variant="secondary">Uncancel event</SubmitButton>
        </div>
      </form>
    </details>
  )
}

'use server'

import { redirect } from 'next/navigation'
import { z } from 'zod'
import { runForm } from '#app/_shared/run-form'
import type { FormState } from '#components/ui/form/form-state.ts'
import { choiceFields } from '#domains/events/changes/schema'
import { cancelEvent } from '#domains/events/edit/commands'
import { cancelBody } from '#domains/events/schema'
import { paths } from '#lib/paths'
import { id } from '#lib/text/schemas'

const cancelForm = z.object({ id }).extend(cancelBody.shape).extend(choiceFields)

/** Cancels the event and emails everyone with an RSVP or a role. */
export async function cancel(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, cancelForm, {
    command: (actor, input) => cancelEvent(actor, input.id, input.reason, input),
    done: ({ id }, { stopped }) =>
      redirect(`${paths.organizeEvent(id)}?done=${stopped.length > 0 ? 'cancelled-stopped' : 'cancelled'}`),
  })
}

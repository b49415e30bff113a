'use server'

import { redirect } from 'next/navigation'
import { z } from 'zod'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { choiceFields } from '#lib/events/changes/schema'
import { cancelEvent } from '#lib/events/commands'
import { cancelBody } from '#lib/events/schema'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { paths } from '#lib/paths'
import { id } from '#lib/text'

const Which = z.object({ id }).extend(cancelBody.shape).extend(choiceFields)

/** Cancels the event and emails everyone with an RSVP or a role. */
export async function cancel(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const which = parse(Which, values)
  if (!which.ok) return { failure: which.failure, values }
  const cancelled = await runAction((actor) => cancelEvent(actor, which.value.id, which.value.reason, which.value))
  if (!cancelled.ok) return { failure: cancelled.failure, values }
  redirect(`${paths.organizeEvent(which.value.id)}?done=${cancelled.value.stopped ? 'cancelled-stopped' : 'cancelled'}`)
}

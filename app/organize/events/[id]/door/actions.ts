'use server'

import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { checkIn } from '#lib/events/check-in/commands'
import { checkInForm } from '#lib/events/check-in/schema'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { paths } from '#lib/paths'

/** Checks in the guest whose code was scanned, or takes that back. */
export async function tick(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const asked = parse(checkInForm, values)
  if (!asked.ok) return { failure: asked.failure, values }
  const { id, ...guest } = asked.value
  const done = await runAction((actor) => checkIn(actor, id, guest))
  if (!done.ok) return { failure: done.failure, values }
  redirect(paths.organizeDoor(id, guest.personId))
}

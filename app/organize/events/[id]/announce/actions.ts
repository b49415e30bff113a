'use server'

import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { announceEvent } from '#lib/events/announcements/commands'
import { announcementBody } from '#lib/events/announcements/schema'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { id } from '#lib/text'

/** Announces the event to subscribers, or saves the invitation for later. */
export async function announce(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const wish = parse(announcementBody.extend({ id }), { ...values, action: values.intent ?? 'send' })
  if (!wish.ok) return { failure: wish.failure, values }
  const done = await runAction((actor) => announceEvent(actor, wish.value.id, wish.value))
  if (!done.ok) return { failure: done.failure, values }
  if (wish.value.action === 'save') showDone(paths.organizeAnnounce(wish.value.id), 'saved')
  redirect(`${paths.organizeEvent(wish.value.id)}?done=announced`)
}

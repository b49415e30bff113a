'use server'

import { type FormState, formValues } from '#components/desk/form-state.ts'
import { switchReminder } from '#lib/events/reminders/commands'
import { reminderSwitch } from '#lib/events/reminders/schema'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { id } from '#lib/text'

/** Switches a reminder of this event on or off. */
export async function remind(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const wish = parse(reminderSwitch.extend({ id }), values)
  if (!wish.ok) return { failure: wish.failure, values }
  const switched = await runAction((actor) => switchReminder(actor, wish.value))
  if (!switched.ok) return { failure: switched.failure, values }
  showDone(paths.organizeMessages(wish.value.id), 'saved')
}

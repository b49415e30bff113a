'use server'

import { runForm } from '#app/run-form'
import type { FormState } from '#components/organize/form-state.ts'
import { setReminderEnabled } from '#lib/events/reminders/commands'
import { reminderSwitch } from '#lib/events/reminders/schema'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { paths } from '#lib/paths'
import { id } from '#lib/text'

/** Switches a reminder of this event on or off. */
export async function remind(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, reminderSwitch.extend({ id }), {
    command: setReminderEnabled,
    done: ({ id }) => redirectWithConfirmation(paths.organizeMessages(id), 'saved'),
  })
}

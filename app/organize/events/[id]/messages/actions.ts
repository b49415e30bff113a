'use server'

import { runForm, stayOnPage } from '#app/_shared/run-form'
import type { FormState } from '#components/ui/form/form-state.ts'
import { setReminderEnabled } from '#domains/events/reminders/commands'
import { eventReminderSwitch } from '#domains/events/reminders/schema'

/** Switches a reminder of this event on or off. */
export async function remind(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, eventReminderSwitch, { command: setReminderEnabled, done: stayOnPage })
}

import { z } from 'zod'
import { id } from '#lib/text'
import { optionalMails } from './rules.ts'

/** Turns a reminder on or off for one event, or for all events if there is no `id`. */
export const reminderSwitch = z.object({
  id: id.optional(),
  reminder: z.enum(optionalMails, 'Choose an email.'),
  to: z.enum(['on', 'off'], 'Choose on or off.'),
})
export type ReminderSwitch = z.output<typeof reminderSwitch>

export const reminderBody = reminderSwitch.omit({ id: true })

import { z } from 'zod'
import { id } from '#lib/text'
import { optionalMails, siteSwitches } from './rules.ts'

export const reminderBody = z.object({
  reminder: z.enum(optionalMails, 'Choose an email.'),
  to: z.enum(['on', 'off'], 'Choose on or off.'),
})

/** Turns a reminder on or off for one event, or for all events if there is no `id`. */
export const reminderSwitch = reminderBody
  .extend({ id: id.optional(), reminder: z.enum(siteSwitches, 'Choose an email.') })
  .refine(({ id, reminder }) => !id || reminder !== 'without-limit', 'Change this in Site settings.')
export type ReminderSwitch = z.output<typeof reminderSwitch>

import { z } from 'zod'
import { optionalMails, siteReminderSettings } from '#domains/events/rules-reminders'
import { id } from '#lib/text/schemas'
import { tLater } from '#lib/translation/t'

export const reminderBody = z.object({
  reminder: z.enum(optionalMails, { error: tLater('Choose an email.') }),
  to: z.enum(['on', 'off'], { error: tLater('Choose on or off.') }),
})

export const eventReminderSwitch = reminderBody.extend({ id })
export const siteReminderSwitch = reminderBody.extend({
  reminder: z.enum(siteReminderSettings, { error: tLater('Choose an email.') }),
})

/** Turns a reminder on or off for one event, or for all events if there is no `id`. */
export type ReminderSwitch =
  z.output<typeof eventReminderSwitch> | (z.output<typeof siteReminderSwitch> & { id?: never })

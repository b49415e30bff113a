import { z } from 'zod'
import { timeZone } from '#lib/dates'
import { answers, seatChoiceFields } from '#lib/events/schema'
import { label, optional, prose } from '#lib/text'

const daysError = 'Enter a number of days from 1 to 90.'

export const inviteDays = z
  .preprocess(
    (value) => (typeof value === 'string' && value.trim() === '' ? null : value),
    z.coerce.number(daysError).int(daysError).min(1, daysError).max(90, daysError).nullable().optional(),
  )
  .describe(
    'How many days before an event subscribers are invited. Blank or null turns that off. If omitted, the saved value stays.',
  )

export const announcementBody = z.object({
  action: z.enum(['send', 'send-late', 'save', 'try', 'hold', 'resume']),
  note: prose('The note', 1000).optional(),
  inviteDays,
  topics: z
    .string()
    .regex(/^[\da-f.]{0,200}$/, 'Reload the preview, and try again.')
    .optional()
    .describe('The `topics` value of the preview. If omitted, the saved value stays.'),
})
export type AnnouncementAction = z.output<typeof announcementBody>

export const invitationBody = z.object({
  name: optional(label('Your name', 60)).describe('Ignored if the subscriber already has a name.'),
  ...seatChoiceFields,
  ...answers,
  timeZone: optional(timeZone).catch(undefined).describe('The guest’s time zone, for times in emails.'),
})
export type InvitationInput = z.output<typeof invitationBody>

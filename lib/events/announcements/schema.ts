import { z } from 'zod'
import { timeZone } from '../../dates.ts'
import { label, optional, prose } from '../../text.ts'
import { answers, seatWish } from '../schema.ts'

const daysError = 'Enter a number of days from 1 to 90.'

/** How many days before an event subscribers are invited. Blank or null is off. Left out, the saved value stays. */
export const inviteDays = z.preprocess(
  (value) => (typeof value === 'string' && value.trim() === '' ? null : value),
  z.coerce.number(daysError).int(daysError).min(1, daysError).max(90, daysError).nullable().optional(),
)

/** What an organizer does to an event's announcement. */
export const announcementBody = z.object({
  action: z.enum(['send', 'send-late', 'save', 'try']),
  note: prose('The note', 1000).optional(),
  inviteDays,
  /** From the preview. Left out, the saved value stays. */
  topics: z
    .string()
    .regex(/^[\da-f.]{0,200}$/, 'Reload the preview, and try again.')
    .optional(),
})
export type AnnouncementAction = z.output<typeof announcementBody>

/** What the page of an invitation asks. */
export const invitationBody = z.object({
  /** Only counts if we don't know it. */
  name: optional(label('Your name', 60)),
  ...seatWish,
  ...answers,
  /** The browser’s, for times in emails. */
  timeZone: optional(timeZone).catch(undefined),
})
export type InvitationInput = z.output<typeof invitationBody>

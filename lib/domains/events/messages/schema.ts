import { z } from 'zod'
import { seatChoiceFields, timeOfDay } from '#domains/events/schema'
import {
  checkbox,
  hasVisibleText,
  id,
  label,
  optional,
  optionalBoolean,
  pageNumber,
  prose,
  revisionNumber,
} from '#lib/text/schemas'
import { isValidDateString } from '#lib/time/dates'
import { tField, tLater } from '#lib/translation/t'

const messageFields = {
  revision: revisionNumber.default(0),
  subject: label(tField('The subject'), 150),
  markdown: prose(tField('The message'), 20_000).refine(hasVisibleText, { error: tLater('Write the message first.') }),
  tag: optional(label(tField('The tag'), 40).toLowerCase()).describe(
    'Also sends the message to everyone with this tag.',
  ),
  pool: seatChoiceFields.mode.describe('Limits guests and the waitlist to those in person or those online.'),
  date: optional(z.string().refine(isValidDateString, { error: tLater('Enter the date as 2026-12-10.') })).describe(
    'The day to send the message, in the event’s time zone. Blank sends it now.',
  ),
  time: optional(timeOfDay),
}

/** The id of the message's event. Null for a message to subscribers that belongs to no event. */
const eventId = optional(id).transform((given) => given ?? null)

export const messageBody = z.object({
  /** The message's id is generated when the page is rendered, so that submitting twice creates only one message. */
  id,
  eventId,
  ...messageFields,
  going: checkbox,
  waitlist: checkbox,
  last: checkbox,
  subscribers: checkbox,
  unanswered: checkbox,
  /** The date that the form's button named, or blank if it said “now”. Without scripts, it doesn't follow the field. */
  buttonDate: z.string().max(20).optional(),
  /** Whether the button said how many people the saved message has. */
  buttonHasCount: optionalBoolean,
  /** `try` sends a test to the organizer only. */
  intent: z.enum(['save', 'try', 'send']).catch('save'),
})
export type MessageInput = z.output<typeof messageBody>

export const messageRef = z.object({ id, eventId })

export const eventMessageRef = z.object({ id, eventId: id })

export const messageParams = z.object({ eventId: id, messageId: id })
export const messageQuery = z.object({ page: pageNumber })

const group = optionalBoolean.default(false)

export const messageActionBody = z.discriminatedUnion('action', [
  z.object({
    action: z.enum(['save', 'try', 'send']),
    ...messageFields,
    going: group,
    waitlist: group,
    last: group,
    subscribers: group,
    unanswered: group,
  }),
  z.object({ action: z.literal('stop') }),
  z.object({ action: z.literal('delete') }),
  z.object({ action: z.literal('stop-waiting') }),
  z.object({ action: z.literal('take-off') }),
])
export type MessageAction = z.output<typeof messageActionBody>

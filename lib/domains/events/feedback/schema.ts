import { z } from 'zod'
import type { TokenScope } from '#lib/auth/token'
import { prose } from '#lib/text/schemas'
import { dayMs, minuteMs } from '#lib/time/lengths'
import { t, tField } from '#lib/translation/t'

const ratingError = () => t('Choose a number from 1 to 5.')

/** What a guest can do with the link of a thank-you email. */
export const feedbackBody = z.discriminatedUnion('action', [
  z.object({
    action: z.literal('rate'),
    value: z.coerce
      .number({ error: ratingError })
      .int({ error: ratingError })
      .min(1, { error: ratingError })
      .max(5, { error: ratingError }),
  }),
  z.object({
    action: z.literal('comment'),
    comment: prose(tField('The comment'), 1000),
    ifBlank: z
      .enum(['delete', 'keep'])
      .optional()
      .describe('What a blank comment does to the saved one. The default is `delete`.'),
  }),
  z
    .object({ action: z.literal('subscribe') })
    .describe('Subscribes to future events. The link proves the email address, so no confirmation is needed.'),
])
export type FeedbackLinkAction = z.output<typeof feedbackBody>

/** In ms: notes that are published later than this after the event are not emailed to its guests. */
export const thanksWindowMs = 30 * dayMs

/** In ms: how long emails with the notes wait after publishing or sharing in the editor, so that a mistake can be corrected. */
export const notesEmailWaitMs = 10 * minuteMs

/** How many people are still to get an email with the notes. No one is counted twice. */
export type RecipientCounts = {
  /** They had a seat or came. */
  guests: number
  /** They asked for the notes, couldn't make it or stayed on the waitlist. They get only published notes. */
  others: number
  /** Subscribers whom an organizer has added. */
  added: number
}

/**
 * The subscribers whom the editor's checkbox adds. `absent` ones couldn't make it or stayed on the waitlist. `counts` are all
 * recipients once it is checked.
 */
export type SubscriberOffer = { unanswered: number; absent: number; counts: RecipientCounts }

/** `isQueued` is true if the emails are already scheduled. `waitsUntil` is set while they wait for corrections. */
export type PendingNotesEmails = RecipientCounts & {
  isQueued: boolean
  waitsUntil: Date | null
  offer: SubscriberOffer | null
}

export function feedbackTokenScope(guest: { eventId: string; email: string }): TokenScope {
  return { purpose: 'feedback', subject: `${guest.eventId} ${guest.email}`, generation: 0 }
}

/** Feedback links work for 90 days after the event. */
export function feedbackExpiry(endsAt: Date): Date {
  return new Date(endsAt.getTime() + 90 * dayMs)
}

import type { TokenScope } from '#lib/auth/token'

const dayMs = 86_400_000

/** In ms: notes that are published later than this after the event are not emailed to its guests. */
export const thanksWindowMs = 30 * dayMs

/** How many guests and requesters still wait for the notes email. `isQueued` is true if it is already scheduled. */
export type PendingThanks = { guests: number; asked: number; isQueued: boolean }

/** What the token in a thank-you email is signed for: one guest’s feedback on one event. */
export function feedbackScope(guest: { eventId: string; email: string }): TokenScope {
  return { purpose: 'feedback', subject: `${guest.eventId} ${guest.email}`, generation: 0 }
}

/** Feedback links work for 90 days after the event. */
export function feedbackExpiry(endsAt: Date): Date {
  return new Date(endsAt.getTime() + 90 * dayMs)
}

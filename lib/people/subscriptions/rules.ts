import type { TokenScope } from '#lib/auth/token'
import { fail } from '#lib/result'

/** Unconfirmed requests are deleted after this many days. */
export const confirmationDays = 7

/**
 * How many days the confirmation link for imported people is valid: longer than usual, because they don't expect the
 * email. No one is asked to subscribe twice in that time.
 */
export const importRequestDays = 90

/** For this many days after unsubscribing, the same link can undo it. */
export const undoDays = 7

const dayMs = 86_400_000

/** The values signed into the token of a subscription's confirmation link. */
export function subscribeRequestTokenScope(request: { email: string }): TokenScope {
  return { purpose: 'subscribe', subject: request.email, generation: 0 }
}

/** When the confirmation link expires. */
export function subscriptionRequestExpiry(createdAt: Date, days = confirmationDays): Date {
  return new Date(createdAt.getTime() + days * dayMs)
}

/**
 * The values signed into the token of an unsubscribe link. Only the id is signed, so that links in old emails still
 * work after the person changes their email address, or the subscription is deleted.
 */
export function unsubscribeTokenScope(id: string): TokenScope {
  return { purpose: 'unsubscribe', subject: id, generation: 0 }
}

/** Unsubscribe links never expire. */
export const unsubscribeExpiry: Date = new Date('9999-01-01T00:00:00Z')

/** Whether unsubscribing can still be undone without a new confirmation. */
export function canUndoUnsubscribe(subscription: { endedAt: Date | null; undeliverable: boolean }, now: Date): boolean {
  const { endedAt, undeliverable } = subscription
  return endedAt !== null && !undeliverable && now.getTime() - endedAt.getTime() < undoDays * dayMs
}

/** The refusal for a malformed, forged or expired link. */
export function badSubscriptionLink(): ReturnType<typeof fail> {
  return fail('not-found', 'bad-link', 'This link no longer works, or part of it is missing.')
}

/** The footer sentence that tells someone on an imported list why they got an email. */
export function importedListFooter(source: string): string {
  return `You got this email because our organizers have your email address from “${source}”.`
}

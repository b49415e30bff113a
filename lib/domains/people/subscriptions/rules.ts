import type { TokenScope } from '#lib/auth/token'
import { fail } from '#lib/result'
import { dayMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** Unconfirmed subscription requests are deleted after this many days. */
export const confirmationDays = 7

/**
 * How many days people on an imported list have to confirm a subscription; they are not asked again in that time. They
 * get longer than people who used a form, because they don't expect the email.
 */
export const importRequestDays = 90

/** For this many days after unsubscribing, the same link can undo it. */
export const undoDays = 7

export function subscribeRequestTokenScope(request: { email: string }): TokenScope {
  return { purpose: 'subscribe', subject: request.email, generation: 0 }
}

export function subscriptionRequestExpiry(createdAt: Date, days = confirmationDays): Date {
  return new Date(createdAt.getTime() + days * dayMs)
}

/** Only the id is signed, so that old links still work after an address change or the subscription's deletion. */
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

export function badSubscriptionLink(): ReturnType<typeof fail> {
  return fail('not-found', 'bad-link', t('This link no longer works, or part of it is missing.'))
}

export function importedListFooter(source: string): string {
  return t('You got this email because our organizers have your email address from “{source}”.', { source })
}

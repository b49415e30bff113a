import type { TokenScope } from '#lib/auth/token'
import { fail } from '#lib/result'
import { dayMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** How many hours the old and the new email address have to confirm a change. */
export const addressChangeHours = 24

/** In ms: how long an old address that was reported lost can object to a change, once the new one has confirmed. */
export const objectionMs = 3 * dayMs

/** Which of the two email addresses a link was sent to. */
export type AddressSide = 'old' | 'new'

export type AddressChangeState = {
  oldEmail: string
  newEmail: string
  expiresAt: Date
  oldConfirmedAt: Date | null
  newConfirmedAt: Date | null
  endedAt: Date | null
}

export function isEmailChangePending(change: AddressChangeState, now: Date): boolean {
  return change.endedAt === null && now < change.expiresAt
}

export function isConfirmedByBothAddresses(
  change: Pick<AddressChangeState, 'oldConfirmedAt' | 'newConfirmedAt'>,
): boolean {
  return change.oldConfirmedAt !== null && change.newConfirmedAt !== null
}

/** The token scope for the old or the new email address. One address's token can't confirm for the other. */
export function emailChangeTokenScope(
  change: Pick<AddressChangeState, 'oldEmail' | 'newEmail'>,
  side: AddressSide,
): TokenScope {
  return side === 'old'
    ? { purpose: 'address-from', subject: change.oldEmail, generation: 0 }
    : { purpose: 'address-to', subject: change.newEmail, generation: 0 }
}

export function emailChangeEndedError(): ReturnType<typeof fail> {
  return fail('conflict', 'address-change-ended', t('This link no longer works. You can start over in Settings.'))
}

/** The error for an email address that has an account. Show it only to its owner, so that no one else learns this. */
export function emailTakenError(): ReturnType<typeof fail> {
  return fail('conflict', 'address-taken', t('This email address already has an account. Sign in with it instead.'))
}

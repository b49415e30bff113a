import type { Claim } from '#domains/board/context/guest-cookie'
import type { Identity } from '#domains/board/store/identities'
import { maySeeEvent } from '#domains/events/policy'
import type { EventStatus } from '#domains/events/rules-status'
import { fail, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** Refuses if the event is canceled, or is a draft. Organizers may prepare a draft's board. */
export function refuseIfCanceledOrDraft(status: EventStatus, who: Identity | null): Result<never> | null {
  if (status === 'cancelled')
    return fail('conflict', 'event-cancelled', t('This meeting is cancelled, so its board stays as it is.'))
  return maySeeEvent(who, { status }) ? null : refuseNoSuchBoard()
}

/** The refusal for a missing board, and for one that this viewer must not know of. */
export function refuseNoSuchBoard(): Result<never> {
  return fail('not-found', 'no-such-board', t('We can’t find this board.'))
}

/** The refusal for clients that have not joined, or whose session has ended. */
export function refuseNotJoined(claim: Claim): Result<never> {
  return claim.sessionId === null
    ? fail('unauthenticated', 'not-joined', t('Join this board first, then you can take part.'))
    : refuseSignedOut()
}

export function refuseSignedOut(): Result<never> {
  return fail('unauthenticated', 'signed-out', t('You are signed out. Sign in again, or join as a guest.'))
}

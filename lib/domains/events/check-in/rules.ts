import { eventIsCanceled, noSuchEvent } from '#domains/events/rules'
import { isEndedByOrganizer, type RsvpState } from '#domains/events/rules-guest-state'
import { type EventStatus, isPublicEvent } from '#domains/events/rules-status'
import { offersEndMs } from '#domains/events/seats-and-waitlist/rules'
import { wordsOf } from '#domains/search/rules-words'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/**
 * The time from which check-in grants a seat even if the event is full: when the last offers of a seat end.
 * Null unless the event is published.
 */
export function walkInsOpenAt({ status, startsAt }: { status: EventStatus; startsAt: Date }): Date | null {
  return status === 'published' ? new Date(startsAt.getTime() - offersEndMs) : null
}

export function checkWalkInsOpen(event: { status: EventStatus; startsAt: Date }, now: Date): Result<null> {
  if (!isPublicEvent(event)) return noSuchEvent()
  const opensAt = walkInsOpenAt(event)
  if (!opensAt) return eventIsCanceled()
  return now >= opensAt
    ? ok(null)
    : fail('conflict', 'too-early', t('You can add people from 2 hours before the start.'))
}

/** Whether a guest in this state may be checked in. Unapproved, declined and removed guests need an organizer. */
export function mayCheckIn(state: RsvpState, isOrganizer: boolean): boolean {
  return isOrganizer ? state !== 'blocked' : state !== 'to-approve' && !isEndedByOrganizer(state)
}

/**
 * The error for a refused check-in. Only organizers get the reason, or a host could enter any email address to find out
 * about its owner.
 */
export function checkInRefusedError(isOrganizer: boolean): ReturnType<typeof fail> {
  const message = isOrganizer
    ? t('That person is blocked. Unblock them first.')
    : t('Ask an organizer to check this person in.')
  return fail('forbidden', 'removed', message)
}

/** Whether the text has every typed word, ignoring accents, apostrophes, hyphens and spaces: "obrien" finds O’Brien. */
export function containsAllSearchWords(text: string, typed: string): boolean {
  const letters = wordsOf(text).join('')
  return wordsOf(typed).every((word) => letters.includes(word))
}

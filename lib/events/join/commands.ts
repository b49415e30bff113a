import { clockTimestamp, transaction } from '#lib/db/client'
import { setCheckIn } from '#lib/events/check-in/store'
import { fail, ok, type Result } from '#lib/result'
import { resolveJoinLink } from './queries.ts'
import { type JoinBarrier, joinTargetOf } from './rules.ts'
import { joinBarrierMessages } from './view.ts'

const refusalCodes: Readonly<Record<JoinBarrier, string>> = {
  'event-canceled': 'event-cancelled',
  over: 'event-over',
  canceled: 'no-seat',
  unapproved: 'no-seat',
  waitlisted: 'no-seat',
  'in-person': 'seat-in-person',
  early: 'too-early',
  'no-address': 'no-meeting-yet',
}

/**
 * Checks in the guest of a personal link, and returns the meeting's URL. A repeat keeps the first check-in time. Once
 * the event is over, no one is checked in, since the meeting may be empty by then.
 */
export async function joinByLink(text: string): Promise<Result<{ to: string }>> {
  return transaction(async (tx) => {
    const rsvp = await resolveJoinLink(tx, text)
    if (!rsvp) return fail('not-found', 'bad-link', 'This link no longer works, or part of it is missing.')
    const now = await clockTimestamp(tx)
    const access = joinTargetOf(rsvp, rsvp.event, now)
    if ('barrier' in access) return fail('conflict', refusalCodes[access.barrier], joinBarrierMessages[access.barrier])
    if (now < rsvp.event.overAt) await setCheckIn(tx, rsvp.eventId, rsvp.personId, now, true)
    return ok(access)
  })
}

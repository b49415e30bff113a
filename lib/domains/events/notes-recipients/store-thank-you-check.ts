import { hasAttended } from '#domains/events/attendance/store'
import { guestState, isOnWaitlist } from '#domains/events/rules-guest-state'
import type { Tx } from '#lib/db/client'
import type { Person, Rsvp } from '#lib/db/generated/client'
import { hasStoppedNotes } from './store.ts'
import { mayEmailPublishedNotes, mayEmailSharedOrPublishedNotes } from './store-schedule.ts'

/** `unwanted`: the guest has turned it off. `not-now`: they may not get the notes as they are, or those wait for a correction. */
type ThankYouCheck = { verdict: 'send' | 'unwanted' | 'not-now'; came: boolean; waited: boolean }

/** Checks a queued thank-you again, just before it leaves. Null if its guest neither had a seat, came, nor waited. */
export async function readThankYouCheck(
  tx: Tx,
  rsvp: Rsvp & { person: Person },
  isSubscriber: boolean,
): Promise<ThankYouCheck | null> {
  const { eventId, person } = rsvp
  const came = await hasAttended(tx, rsvp.id)
  const waited = !came && isOnWaitlist(guestState(rsvp, person))
  if (rsvp.status !== 'going' && !came && !waited) return null

  const isUnwanted =
    !person.wantsReminders || (waited && !isSubscriber) || (await hasStoppedNotes(tx, eventId, person.email))
  if (isUnwanted) return { verdict: 'unwanted', came, waited }

  const getsSharedNotes = !waited && (await mayGetSharedNotes(tx, rsvp.id))
  const mayEmail = getsSharedNotes ? mayEmailSharedOrPublishedNotes : mayEmailPublishedNotes
  return { verdict: (await mayEmail(tx, eventId)) ? 'send' : 'not-now', came, waited }
}

async function mayGetSharedNotes(tx: Tx, rsvpId: string): Promise<boolean> {
  const rows = await tx.$queryRaw<
    unknown[]
  >`SELECT 1 FROM "Rsvp" r WHERE r."id" = ${rsvpId}::uuid AND may_get_shared_notes(r)`
  return rows.length > 0
}

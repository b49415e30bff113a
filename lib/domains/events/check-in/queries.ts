import { communityUsesCheckIn, countAttendanceSoFar } from '#domains/events/attendance/store'
import { listWalkIns } from '#domains/events/attendance/store-walk-ins'
import { maySeeEvent } from '#domains/events/policy'
import { checkMaySeeGuests } from '#domains/events/roles/queries'
import { isAcceptedHost } from '#domains/events/roles/store'
import { findEvent } from '#domains/events/store'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { listCheckInGuests } from './store.ts'
import { type CheckInListView, withCallersLast } from './view.ts'

/**
 * Checks that the actor may check guests in. Organizers always may. Once the event is published, so may its moderators,
 * and the hosts whom an organizer assigned or accepted.
 */
export async function checkMayCheckIn(actor: Actor, eventId: string): Promise<Result<Event>> {
  const event = await checkMaySeeGuests(actor, eventId)
  if (event.ok || event.failure.kind !== 'forbidden' || actor.kind !== 'member') return event
  const found = await findEvent(eventId)
  if (found && maySeeEvent(actor, found) && (await isAcceptedHost(eventId, actor.id))) return ok(found)
  return fail(
    'forbidden',
    'organizers-only',
    t('Only organizers, moderators and hosts of this event can check guests in.'),
  )
}

/** The check-in list of an event, for everyone who may check guests in. Only organizers see email addresses. */
export async function getCheckInList(actor: Actor, eventId: string): Promise<Result<CheckInListView>> {
  const event = await checkMayCheckIn(actor, eventId)
  if (!event.ok) return event

  const listed = await listCheckInGuests(eventId, actor)
  const guests = event.value.mode === 'hybrid' ? withCallersLast(listed) : listed

  return ok({ guests, total: await countAttendanceSoFar(db(), eventId) })
}

/** The people who came without an RSVP or email address. Empty if the actor may not see the guests. */
export async function getWalkIns(actor: Actor, eventId: string): Promise<{ name: string; cameAt: Date }[]> {
  return (await checkMaySeeGuests(actor, eventId)).ok ? listWalkIns(eventId) : []
}

/** Whether guests should expect to show their QR code at the door. Anyone may know. */
export async function getUsesCheckIn(): Promise<boolean> {
  return communityUsesCheckIn()
}

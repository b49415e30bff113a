import { communityUsesCheckIn, countAttendanceSoFar } from '#domains/events/attendance/store'
import { listWalkIns } from '#domains/events/attendance/store-walk-ins'
import { maySeeEvent } from '#domains/events/policy'
import { checkMaySeeGuests } from '#domains/events/roles/queries'
import { isAcceptedHost } from '#domains/events/roles/store'
import { publishedEvents } from '#domains/events/rules-status'
import { findEvent } from '#domains/events/store'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { isId } from '#lib/ids'
import { fail, ok, type Result } from '#lib/result'
import { dayMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { isDayOfEvent } from './rules-event-day.ts'
import { listCheckInGuests } from './store.ts'
import { type CheckInListView, type DatedEvent, type OtherDayScan, withCallersLast } from './view.ts'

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

/** Null on the event's own days, and for someone who checks guests in neither there nor today. */
export async function getOtherDayScan(actor: Actor, eventId: string, now: Date): Promise<OtherDayScan | null> {
  const event = isId(eventId) ? await findEvent(eventId) : null
  if (!event || !maySeeEvent(actor, event) || isDayOfEvent(event, now)) return null

  // Today's host may have had no role on the code's date.
  const today = await listTodaysCheckIns(actor, now)
  if (today.length === 0 && !(await checkMayCheckIn(actor, eventId)).ok) return null

  const { id, title, startsAt, timeZone } = event
  return { event: { id, title, startsAt, timeZone }, today }
}

async function listTodaysCheckIns(actor: Actor, now: Date): Promise<DatedEvent[]> {
  const inDays = (days: number) => new Date(now.getTime() + days * dayMs)
  const near = await db().event.findMany({
    where: { ...publishedEvents, startsAt: { lt: inDays(2) }, overAt: { gt: inDays(-2) } },
    select: { id: true, title: true, startsAt: true, overAt: true, timeZone: true },
    orderBy: [{ startsAt: 'asc' }, { id: 'asc' }],
  })

  const allowed: DatedEvent[] = []
  for (const event of near)
    if (isDayOfEvent(event, now) && (await checkMayCheckIn(actor, event.id)).ok) allowed.push(event)
  return allowed
}

/** The people who came without an RSVP or email address. Empty if the actor may not see the guests. */
export async function getWalkIns(actor: Actor, eventId: string): Promise<{ name: string; cameAt: Date }[]> {
  return (await checkMaySeeGuests(actor, eventId)).ok ? listWalkIns(eventId) : []
}

/** Whether guests should expect to show their QR code at the door. Anyone may know. */
export async function getUsesCheckIn(): Promise<boolean> {
  return communityUsesCheckIn()
}

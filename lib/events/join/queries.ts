import { type Actor, isOrganizer } from '#lib/auth/actor'
import { checkToken, readToken } from '#lib/auth/token'
import { db, type Tx } from '#lib/db/client'
import { asAttendedBy, joinDetailsOf } from '#lib/events/rules'
import type { EventPageView } from '#lib/events/view'
import { joinPath } from './queries-link.ts'
import { type JoinBarrier, joinScope, joinTargetOf, meetingOpensAt } from './rules.ts'
import { findRsvpForJoin, findSeatOf } from './store.ts'

type JoinRsvp = NonNullable<Awaited<ReturnType<typeof findRsvpForJoin>>>

/**
 * The RSVP of a personal link; null if the link is not valid. It does not expire before the event is over, even if the event
 * is moved.
 */
export async function resolveJoinLink(tx: Tx, text: string): Promise<JoinRsvp | null> {
  const token = readToken(text)
  const rsvp = token && (await findRsvpForJoin(tx, token.id))
  if (!rsvp || rsvp.person.removedAt || rsvp.event.status === 'draft') return null
  return checkToken(token, joinScope(rsvp), new Date()) === 'bad' ? null : rsvp
}

/** The data for a personal link's page. It reveals only the guest's name, since people share such links. */
export type JoinView = {
  name: string
  /** Null if the meeting can be joined now. */
  barrier: JoinBarrier | null
  title: string
  slug: string
  /** ISO strings. */
  opensAt: string
  startsAt: string
  endsAt: string
  overAt: string
  timeZone: string
  /** The guest's time zone, if known. */
  readerZone: string | null
  hasAddress: boolean
  /** Instructions besides the link, such as a passcode. Empty until the meeting opens. */
  details: string
  hasNotes: boolean
}

/** What the page of a personal link shows; null if the link is not valid. Changes nothing. */
export async function getJoinLink(_actor: Actor, text: string): Promise<JoinView | null> {
  const rsvp = await resolveJoinLink(db(), text)
  if (!rsvp) return null
  const { event, person } = rsvp
  const access = joinTargetOf(rsvp, event, new Date())
  const barrier = 'barrier' in access ? access.barrier : null
  return {
    name: person.name,
    barrier,
    title: event.title,
    slug: event.slug,
    opensAt: meetingOpensAt(event).toISOString(),
    startsAt: event.startsAt.toISOString(),
    endsAt: event.endsAt.toISOString(),
    overAt: event.overAt.toISOString(),
    timeZone: event.timeZone,
    readerZone: person.timeZone ?? rsvp.timeZone,
    hasAddress: event.joinUrl !== null,
    details: barrier === null || barrier === 'no-address' ? joinDetailsOf(event) : '',
    hasNotes: event.notes?.status === 'published',
  }
}

/** The personal link of someone with a seat online; null for everyone else. */
export async function findJoinPath(eventId: string, personId: string): Promise<string | null> {
  const seat = await findSeatOf(eventId, personId)
  return seat && joinPath({ ...seat, event: asAttendedBy(seat.event, seat.mode) })
}

/**
 * The actor's personal link, if they have a seat online. Null for organizers and moderators, who use the meeting's own
 * URL.
 */
export async function getMyJoinPath(
  actor: Actor,
  event: Pick<EventPageView, 'id' | 'mine' | 'moderates'>,
): Promise<string | null> {
  if (actor.kind !== 'member' || isOrganizer(actor) || event.moderates || event.mine?.state !== 'going') return null
  return findJoinPath(event.id, actor.id)
}

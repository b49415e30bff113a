import { linkRsvpToParticipant, setCheckIn } from '#domains/events/attendance/store'
import { invalidLinkError, joinDetailsOf, rsvpLinkExpiry, withOnlyPlaceOrMeetingLink } from '#domains/events/rules'
import { meetingOpensAt } from '#domains/events/rules-meeting-time'
import { isPublicEvent, publishedAndUpcomingEvents } from '#domains/events/rules-status'
import type { EventPageView } from '#domains/events/view'
import { type Actor, isOrganizer, visitor } from '#lib/auth/actor'
import type { SeatClaim } from '#lib/auth/seat-cookie'
import { checkToken, makeToken, readToken, tokenGivesSeat } from '#lib/auth/token'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { fail, ok, type Result } from '#lib/result'
import {
  type JoinBarrier,
  type Joiner,
  joinBarrierMessages,
  meetingLinkTokenScope,
  meetingUrlOrRefusalOf,
} from './api.ts'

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
 * Checks in the guest who owns this personal link, and returns the meeting's URL. Using the link again keeps the first
 * check-in time. After the event, the link checks no one in, since the meeting may be empty by then. Nor does it for
 * someone who says that they aren't its owner, or is signed in as another member.
 */
export async function checkInByMeetingLink(
  text: string,
  { actor = visitor, someoneElse }: { actor?: Actor; someoneElse?: boolean | undefined } = {},
): Promise<Result<{ to: string }>> {
  return transaction(async (tx) => {
    const rsvp = await resolveJoinLink(tx, text)
    if (!rsvp) return invalidLinkError()
    const now = await readDatabaseTime(tx)
    const access = meetingUrlOrRefusalOf(rsvp, rsvp.event, now)
    if ('barrier' in access)
      return fail('conflict', refusalCodes[access.barrier], joinBarrierMessages()[access.barrier])

    const isOwner = !someoneElse && (actor.kind !== 'member' || actor.id === rsvp.personId)
    if (isOwner && now < rsvp.event.overAt) await setCheckIn(tx, rsvp.eventId, rsvp.personId, now, true)
    return ok(access)
  })
}

/** Records that the owner of a personal meeting link and a board participant are one person, who then counts once. */
export async function linkMeetingRsvpToParticipant(
  text: string,
  eventId: string,
  participantId: string,
): Promise<void> {
  const rsvp = await resolveJoinLink(db(), text)
  if (rsvp?.eventId === eventId) await linkRsvpToParticipant(db(), rsvp.id, participantId)
}

/** The seat that a personal link names at this event. Null if the link is not valid, or doesn't give the seat. */
export async function findSeatOfMeetingLink(text: string, eventId: string): Promise<SeatClaim | null> {
  const rsvp = await resolveJoinLink(db(), text)
  if (rsvp?.eventId !== eventId || !rsvp.givesSeat) return null
  return { rsvpId: rsvp.id, generation: rsvp.generation, opensCall: true, browser: null }
}

type JoinRsvp = NonNullable<Awaited<ReturnType<typeof findRsvpForMeetingLink>>> & { givesSeat: boolean }

/**
 * Finds the RSVP of a personal meeting link; null if the link is not valid. An expired token is accepted: the event may
 * have been postponed since the link was made, and the link must work until the event is over.
 */
export async function resolveJoinLink(tx: Tx, text: string): Promise<JoinRsvp | null> {
  const token = readToken(text)
  const rsvp = token && (await findRsvpForMeetingLink(tx, token.id))
  if (!rsvp || rsvp.person.removedAt || !isPublicEvent(rsvp.event)) return null

  const scope = meetingLinkTokenScope(rsvp)
  return checkToken(token, scope, new Date()) === 'bad' ? null : { ...rsvp, givesSeat: tokenGivesSeat(token, scope) }
}

/** The data for the page of a personal meeting link. Links get shared, so the name is its only personal data. */
export type JoinView = Joiner & {
  eventId: string
  /** Why the guest can't join the meeting now; null if they can. */
  barrier: JoinBarrier | null
  title: string
  slug: string
  /** This time and the next three are ISO strings. */
  opensAt: string
  startsAt: string
  endsAt: string
  overAt: string
  timeZone: string
  readerZone: string | null
  hasAddress: boolean
  /** Instructions besides the link, such as a passcode. Empty until the meeting opens. */
  details: string
  hasNotes: boolean
  notesAreComing: boolean
}

/** What the page of a personal link shows; null if the link is not valid. Changes nothing. */
export async function getMeetingLinkPageData(actor: Actor, text: string): Promise<JoinView | null> {
  const rsvp = await resolveJoinLink(db(), text)
  if (!rsvp) return null
  const { event, person } = rsvp
  const access = meetingUrlOrRefusalOf(rsvp, event, new Date())
  const barrier = 'barrier' in access ? access.barrier : null
  return {
    ...joinerOf(actor, rsvp),
    eventId: event.id,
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
    notesAreComing: barrier === 'over' && (await readNotesAreComing(event.id)),
  }
}

export function joinerOf(
  actor: Actor,
  { person, participantId, givesSeat }: Pick<JoinRsvp, 'person' | 'participantId' | 'givesSeat'>,
): Joiner {
  if (actor.kind === 'member') return { name: actor.name, signedIn: true, boardName: actor.name }

  const namesGuest = givesSeat || !(person.nameHidden || participantId)
  return { name: person.name, signedIn: false, boardName: namesGuest ? person.name : '' }
}

/** The personal link of someone with a seat online; null for everyone else. */
export async function findPersonalMeetingPath(
  eventId: string,
  personId: string,
  givesSeat = true,
): Promise<string | null> {
  const seat = await findUpcomingSeatOfPerson(eventId, personId)
  return seat && personalMeetingPathOf({ ...seat, givesSeat, event: withOnlyPlaceOrMeetingLink(seat.event, seat.mode) })
}

/** The member's own link, if they have a seat online. Null for organizers and moderators, who use the meeting's URL. */
export async function getMyMeetingLinkPath(
  actor: Actor,
  event: Pick<EventPageView, 'id' | 'mine' | 'moderates'>,
): Promise<string | null> {
  if (actor.kind !== 'member' || isOrganizer(actor) || event.moderates || event.mine?.state !== 'going') return null
  return findPersonalMeetingPath(event.id, actor.id)
}

/** The fields that a personal link to the meeting is built from. `event.mode` is how this guest attends. */
export type JoinLinkFields = {
  id: string
  generation: number
  event: { id: string; endsAt: Date; mode: string }
  /** False in an answer to a link that doesn't give the seat, which must not lead to one that does. */
  givesSeat?: boolean
}

export function personalMeetingTokenOf({ id, generation, event, givesSeat = true }: JoinLinkFields): string {
  const scope = meetingLinkTokenScope({ eventId: event.id, generation })
  return makeToken(id, rsvpLinkExpiry(event.endsAt), { ...scope, givesSeat })
}

/** The path of a guest's personal link to the meeting; null if they attend in person. */
function personalMeetingPathOf(rsvp: JoinLinkFields): string | null {
  return rsvp.event.mode === 'in-person' ? null : paths.join(personalMeetingTokenOf(rsvp))
}

/** The absolute URL of a guest's personal link, for emails and calendars; null if they attend in person. */
export function personalMeetingUrlOf(rsvp: JoinLinkFields): string | null {
  const path = personalMeetingPathOf(rsvp)
  return path && env().siteUrl + path
}

/** The path that opens the board and names a guest's seat there, whether they attend online or in person. */
export function seatPathOf(rsvp: JoinLinkFields): string {
  return paths.seat(personalMeetingTokenOf(rsvp))
}

export function seatUrlOf(rsvp: JoinLinkFields): string {
  return env().siteUrl + seatPathOf(rsvp)
}

async function findRsvpForMeetingLink(tx: Tx, id: string) {
  const event = { include: { notes: { select: { status: true } } } } as const
  return tx.rsvp.findUnique({ where: { id }, include: { person: true, event } })
}

async function readNotesAreComing(eventId: string): Promise<boolean> {
  const [{ coming }] = await db().$queryRaw<[{ coming: boolean }]>`SELECT notes_are_coming(${eventId}::uuid) AS coming`
  return coming
}

async function findUpcomingSeatOfPerson(eventId: string, personId: string) {
  const event = publishedAndUpcomingEvents(new Date())
  return db().rsvp.findFirst({ where: { eventId, personId, status: 'going', event }, include: { event: true } })
}

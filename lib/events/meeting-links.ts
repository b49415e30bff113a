import { type Actor, isOrganizer } from '#lib/auth/actor'
import type { SeatClaim } from '#lib/auth/seat-cookie'
import { checkToken, makeToken, readToken, tokenGivesSeat } from '#lib/auth/token'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { setCheckIn } from '#lib/events/check-in/store'
import { linkRsvpToParticipant } from '#lib/events/check-in/store-attendance'
import { paths } from '#lib/paths'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import {
  type JoinBarrier,
  type JoinOption,
  joinBarrierMessages,
  meetingLinkTokenScope,
  meetingUrlOrRefusalOf,
} from './api-meeting-links.ts'
import { joinDetailsOf, meetingUrlOf, rsvpLinkExpiry, withOnlyPlaceOrMeetingLink } from './rules.ts'
import { isMeetingTime, meetingOpensAt } from './rules-meeting-time.ts'
import type { EventPageView } from './view.ts'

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
 * check-in time. After the event, the link checks no one in, since the meeting may be empty by then.
 */
export async function checkInByMeetingLink(text: string): Promise<Result<{ to: string }>> {
  return transaction(async (tx) => {
    const rsvp = await resolveJoinLink(tx, text)
    if (!rsvp) return fail('not-found', 'bad-link', t('This link no longer works, or part of it is missing.'))
    const now = await readDatabaseTime(tx)
    const access = meetingUrlOrRefusalOf(rsvp, rsvp.event, now)
    if ('barrier' in access)
      return fail('conflict', refusalCodes[access.barrier], joinBarrierMessages()[access.barrier])
    if (now < rsvp.event.overAt) await setCheckIn(tx, rsvp.eventId, rsvp.personId, now, true)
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
  const token = readToken(text)
  const rsvp = await resolveJoinLink(db(), text)
  if (!token || rsvp?.eventId !== eventId || !tokenGivesSeat(token, meetingLinkTokenScope(rsvp))) return null
  return { rsvpId: rsvp.id, generation: rsvp.generation, opensCall: true, browser: null }
}

type JoinRsvp = NonNullable<Awaited<ReturnType<typeof findRsvpForMeetingLink>>>

/**
 * Finds the RSVP of a personal meeting link; null if the link is not valid. An expired token is accepted: the event may
 * have been postponed since the link was made, and the link must work until the event is over.
 */
async function resolveJoinLink(tx: Tx, text: string): Promise<JoinRsvp | null> {
  const token = readToken(text)
  const rsvp = token && (await findRsvpForMeetingLink(tx, token.id))
  if (!rsvp || rsvp.person.removedAt || rsvp.event.status === 'draft') return null
  return checkToken(token, meetingLinkTokenScope(rsvp), new Date()) === 'bad' ? null : rsvp
}

/** The data for the page of a personal meeting link. Links get shared, so the name is its only personal data. */
export type JoinView = {
  name: string
  /**
   * The name under which to join the board as a guest. Empty if an organizer has hidden the name on all boards. Also
   * empty if this link was already used to join the board, since its next user may be someone else.
   */
  boardName: string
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
}

/** What the page of a personal link shows; null if the link is not valid. Changes nothing. */
export async function getMeetingLinkPageData(_actor: Actor, text: string): Promise<JoinView | null> {
  const rsvp = await resolveJoinLink(db(), text)
  if (!rsvp) return null
  const { event, person } = rsvp
  const access = meetingUrlOrRefusalOf(rsvp, event, new Date())
  const barrier = 'barrier' in access ? access.barrier : null
  return {
    name: person.name,
    boardName: boardNameOf(rsvp),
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
  }
}

function boardNameOf({ person, participantId }: Pick<JoinRsvp, 'person' | 'participantId'>): string {
  return person.nameHidden || participantId ? '' : person.name
}

/**
 * A guest who isn't signed in, but was recognized by a link. An RSVP link proves who they are. An invitation link does
 * not, because people forward invitations.
 */
export type KnownGuest = { email: string; by: 'rsvp-link' | 'invitation' | 'invitation-cookie' }

/** How this viewer gets into the meeting. Null unless it is about to start, or running. */
export async function getJoinOption(
  actor: Actor,
  event: EventPageView,
  guest: KnownGuest | null = null,
): Promise<JoinOption | null> {
  const now = new Date()
  if (!isMeetingTime(event, now)) return null
  const member = actor.kind === 'member' && guest?.by !== 'rsvp-link' ? actor : null
  if (member && (isOrganizer(actor) || event.moderates)) {
    const url = meetingUrlOf(await db().event.findUniqueOrThrow({ where: { id: event.id } }))
    return url ? { kind: 'call', url } : { kind: 'board' }
  }
  const email = (member ?? guest)?.email
  if (!email) return { kind: 'board' }
  const where = { eventId: event.id, person: { email } }
  const rsvp = await db().rsvp.findFirst({ where, include: { person: true, event: true } })
  if (!rsvp || 'barrier' in meetingUrlOrRefusalOf(rsvp, rsvp.event, now)) return { kind: 'board' }
  return member || guest?.by === 'rsvp-link'
    ? { kind: 'personal-link', token: personalMeetingTokenOf(rsvp), boardName: boardNameOf(rsvp) }
    : { kind: 'email-link', email: guest?.by === 'invitation' ? email : null }
}

/** The personal link of someone with a seat online; null for everyone else. */
export async function findPersonalMeetingPath(eventId: string, personId: string): Promise<string | null> {
  const seat = await findUpcomingSeatOfPerson(eventId, personId)
  return seat && personalMeetingPathOf({ ...seat, event: withOnlyPlaceOrMeetingLink(seat.event, seat.mode) })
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
export type JoinLinkFields = { id: string; generation: number; event: { id: string; endsAt: Date; mode: string } }

function personalMeetingTokenOf({ id, generation, event }: JoinLinkFields): string {
  const scope = meetingLinkTokenScope({ eventId: event.id, generation })
  return makeToken(id, rsvpLinkExpiry(event.endsAt), { ...scope, givesSeat: true })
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

/** The absolute URL that opens the board and names a guest's seat there, whether they attend online or in person. */
export function seatUrlOf(rsvp: JoinLinkFields): string {
  return env().siteUrl + paths.seat(personalMeetingTokenOf(rsvp))
}

async function findRsvpForMeetingLink(tx: Tx, id: string) {
  const event = { include: { notes: { select: { status: true } } } } as const
  return tx.rsvp.findUnique({ where: { id }, include: { person: true, event } })
}

async function findUpcomingSeatOfPerson(eventId: string, personId: string) {
  const event = { status: 'published' as const, overAt: { gt: new Date() } }
  return db().rsvp.findFirst({ where: { eventId, personId, status: 'going', event }, include: { event: true } })
}

import {
  type AddToCalendarLinks,
  addToCalendarLinksOf,
  invitationIcsOf,
  publicIcsOf,
  rsvpToken,
} from '#domains/events/calendar/queries'
import { checkMayCheckIn } from '#domains/events/check-in/queries'
import type { EventStats } from '#domains/events/guests/store'
import { readEventStats } from '#domains/events/guests/store'
import * as rows from '#domains/events/lists/store'
import { seatPathOf } from '#domains/events/meeting-links/meeting-links'
import { maySeeEvent } from '#domains/events/policy'
import { describePattern, patternOf } from '#domains/events/recurrence/rules'
import { seriesName } from '#domains/events/recurrence/rules-titles'
import { listSeriesForMember } from '#domains/events/regulars/store'
import { readEarlierAnswersForForm } from '#domains/events/regulars/store-earlier-answers'
import { hasFewerReminders } from '#domains/events/reminders/store'
import { checkMaySeeGuests } from '#domains/events/roles/queries'
import type { EventRole } from '#domains/events/roles/rules'
import { listRolesLostOnCancel } from '#domains/events/roles/store'
import { readNameChoice } from '#domains/events/rsvp/name-choice'
import { previewCancellationUndo } from '#domains/events/rsvp/queries-undo-cancellation'
import { sentFormOf } from '#domains/events/rsvp/sent-form'
import { findRsvpLink, hasPrivilegedRole, type RsvpLink } from '#domains/events/rsvp/store'
import { getKeptTopics, type KeptTopics } from '#domains/events/rsvp/unposted-topics'
import type { UndoView } from '#domains/events/rsvp/view-undo-cancellation'
import {
  differsFromAccountName,
  invalidLinkError,
  isRsvpLinkValid,
  mayLinkActForGuest,
  meetingUrlOf,
  noSuchEvent,
  rsvpTokenScope,
  shouldSignInOnRsvpConfirm,
  withOnlyPlaceOrMeetingLink,
} from '#domains/events/rules'
import { type GuestState, guestState, isActiveRsvp } from '#domains/events/rules-guest-state'
import { shouldAskIfStillComing } from '#domains/events/rules-reminders'
import type { Answer } from '#domains/events/rules-rsvp-questions'
import { isPublicEvent } from '#domains/events/rules-status'
import type { SeatMode } from '#domains/events/schema'
import { readMayJoinOnline } from '#domains/events/seats-and-waitlist/store'
import { findEvent, findEventBySlug, findRsvp, findRsvpForMail, findRsvpWithPerson } from '#domains/events/store'
import type { EventPageView, NameChoice, UpcomingRsvp } from '#domains/events/view'
import { checkMayJoin } from '#domains/people/person/membership'
import { findPersonByEmail } from '#domains/people/person/store'
import { getSite } from '#domains/site/queries'
import { type Actor, isOrganizer, isOwnEmail } from '#lib/auth/actor'
import { checkToken, readToken, tokenGivesSeat } from '#lib/auth/token'
import { db } from '#lib/db/client'
import type { Person, Rsvp, RsvpRequest } from '#lib/db/generated/client'
import { paths } from '#lib/paths'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

type EventRow = NonNullable<Awaited<ReturnType<typeof findEvent>>>

/**
 * The next published event, or the one that is running; null if there is none.
 * @param sameSeriesAs - the id of an event. If its series has an upcoming date, that is the result.
 */
export async function getNextEvent(actor: Actor, sameSeriesAs?: string): Promise<EventPageView | null> {
  const [next] = await rows.listNextEvents(actor.kind === 'member' ? actor.id : null, { sameSeriesAs }, 1)
  return next ?? null
}

/** An event with the actor's RSVP; null if it does not exist or the actor may not see it. */
export async function getEvent(actor: Actor, slug: string): Promise<EventPageView | null> {
  const event = await rows.readEvent(slug, actor.kind === 'member' ? actor.id : null)
  return event && maySeeEvent(actor, event) ? event : null
}

/** The link to join online, for guests with a seat, the event's moderators, and organizers; null for everyone else. */
export async function getMeetingUrl(actor: Actor, eventId: string): Promise<string | null> {
  if (actor.kind !== 'member') return null
  const event = await rows.readMeetingLink(eventId, isOrganizer(actor) ? null : actor.id)
  return event && meetingUrlOf(event)
}

/**
 * An event's iCalendar file. A guest with a seat who is signed in or has an RSVP link gets their own invitation, with
 * the link to join. Everyone else gets the public entry.
 */
export async function getEventIcsFile(
  actor: Actor,
  slug: string,
  token?: string,
): Promise<{ method: 'REQUEST' | 'PUBLISH'; text: string } | null> {
  const event = await findEventBySlug(slug)
  if (!event || !isPublicEvent(event)) return null
  const { name } = await getSite()
  const rsvp = event.status === 'published' ? await findSeatedRsvp(actor, event.id, token) : null
  if (!rsvp) return { method: 'PUBLISH', text: publicIcsOf(event, name) }
  return {
    method: 'REQUEST',
    text: await invitationIcsOf({ ...rsvp, event: withOnlyPlaceOrMeetingLink(event, rsvp.mode) }, name),
  }
}

/** The “Add to calendar” links for the page of an RSVP link; null if the guest has no seat. */
export async function getAddToCalendarLinks(link: RsvpLinkView): Promise<AddToCalendarLinks | null> {
  if (link.state !== 'going' || link.personId === null || link.event.status !== 'published') return null
  const seat = await findRsvp(db(), link.event.id, link.personId)
  const rsvp = seat && (await findRsvpForMail(seat.id, link.email))
  return rsvp && addToCalendarLinksOf({ ...rsvp, givesSeat: link.givesSeat }, (await getSite()).name)
}

/** The RSVP of the token's owner, or else of the signed-in member. Null unless that RSVP has a seat. */
async function findSeatedRsvp(actor: Actor, eventId: string, token?: string) {
  const owner = token ? await ownerOfToken(eventId, token) : null
  const personId = owner?.personId ?? (actor.kind === 'member' ? actor.id : null)
  const rsvp = personId && (await findRsvpWithPerson(eventId, personId))
  return rsvp && rsvp.status === 'going' ? { ...rsvp, givesSeat: owner?.givesSeat ?? true } : null
}

async function ownerOfToken(eventId: string, text: string): Promise<{ personId: string; givesSeat: boolean } | null> {
  const token = readToken(text)
  const link = token && (await findRsvpLink(db(), token.id))
  if (!link || link.eventId !== eventId || checkToken(token, rsvpTokenScope(link), new Date()) === 'bad') return null
  return link.rsvp && { personId: link.rsvp.personId, givesSeat: tokenGivesSeat(token, rsvpTokenScope(link)) }
}

export async function getMyRsvpLink(actor: Actor, event: Pick<EventPageView, 'id' | 'mine'>): Promise<string | null> {
  if (actor.kind !== 'member' || !isActiveRsvp(event.mine?.state)) return null
  const [row, rsvp] = await Promise.all([findEvent(event.id), findRsvpWithPerson(event.id, actor.id)])
  return row && rsvp && paths.rsvp(rsvpToken({ ...rsvp, event: row }))
}

/** The page of an RSVP or request, by its id alone. Null unless the actor is signed in with its address. */
export async function getOwnRsvpPath(actor: Actor, id: string): Promise<string | null> {
  const link = await findRsvpLink(db(), id)
  if (!link || !isOwnEmail(actor, link.email)) return null

  const { eventId, endsAt, email, generation } = link
  return paths.rsvp(rsvpToken({ id, event: { id: eventId, endsAt }, person: { email }, generation }))
}

/** The actor's RSVPs to events that are not over. */
export async function getMyRsvps(actor: Actor): Promise<UpcomingRsvp[]> {
  return actor.kind === 'member' ? rows.listMyRsvps(actor.id) : []
}

export type RegularSeriesView = { id: string; name: string; pattern: string; regular: boolean }

/** The series in which the member is a regular (automatically RSVP’d to each event), or can become one. */
export async function getSeriesForRegularSignup(actor: Actor): Promise<RegularSeriesView[]> {
  if (actor.kind !== 'member') return []
  const found = await listSeriesForMember(actor.id)
  return found.map(({ id, title, rule, regular }) => ({
    id,
    name: seriesName(title),
    pattern: describePattern(patternOf(rule)),
    regular,
  }))
}

export type RsvpLinkView = KeptTopics & {
  /** The id of the link's RSVP or request. */
  id: string
  /** Until Confirm: the board's guest whose browser sent the form. */
  guestId?: string
  state: GuestState
  /** Whether whoever has this link may take part as its guest. The links on its page do only if it does. */
  givesSeat: boolean
  /** Leads to the board, and names the seat there if this link gives it. */
  boardPath: string
  /** The same for the event's page. */
  eventPath: string
  /** What the guest gets back by undoing their cancellation; null if they haven't canceled, or an organizer did. */
  undo: UndoView | null
  /** The roles that the guest loses by canceling. */
  roles: EventRole[]
  event: EventPageView
  /** Null until the RSVP is confirmed. */
  personId: string | null
  email: string
  name: string
  /** Set if the RSVP is unconfirmed and the site already has a name for its address. Confirming keeps that name by default. */
  known: {
    /** The name typed in the RSVP form, if it differs from the name that the site already has. */
    otherName: string | null
    /** The active RSVP that this address already has for the event. Confirming doesn't add a second one. */
    rsvp: { state: GuestState; plusOnes: number } | null
  } | null
  /** Whether the address has an active RSVP for the event, from this link or not, and with a name or not. */
  addressHasRsvp: boolean
  topic: string
  mode: SeatMode | null
  plusOnes: number
  /** The guest's answers to the event's RSVP questions. Null if the guest has not seen the questions. */
  answers: Answer[] | null
  /** For a regular who has saved no answers for this event: their latest in its series. */
  earlierAnswers?: Answer[] | undefined
  /** Whether the unconfirmed request asks for emails about future events. */
  subscribe: boolean
  /** The place on the waitlist, from 1. */
  place: number | null
  /** Whether confirming the RSVP would also sign this visitor in. */
  first: boolean
  /** Whether this visitor may change the name and propose a topic. People with an account have to sign in for that. */
  mayActForGuest: boolean
  /** Null if the link can neither show nor hide the name. */
  nameChoice: NameChoice | null
  /** Whether to ask "Still coming?". */
  asksStillComing: boolean
  /** Whether to offer “Join online instead”. */
  mayJoinOnline: boolean
}

/** The data for the page of an RSVP link. Writes nothing, since email programs open links too. */
export async function getRsvpLinkPageData(
  actor: Actor,
  token: string,
  browserHash: string | null = null,
): Promise<Result<RsvpLinkView>> {
  const checked = await checkRsvpLink(token)
  if (!checked.ok) return checked
  const { id, link, givesSeat } = checked.value

  const row = await findEvent(link.eventId)
  const event = row && (await rows.readEvent(row.slug, link.rsvp?.personId ?? null))
  if (!event || !maySeeEvent(actor, event)) return noSuchEvent()

  // The link of an unconfirmed request has no RSVP, but its address may already have one.
  const { rsvp, request } = link
  const person = rsvp ? link.person : await findPersonByEmail(db(), link.email)
  const rsvpOfAddress = rsvp ?? (person && (await findRsvp(db(), link.eventId, person.id)))
  const { first, mayActForGuest } = await rsvpLinkPermissionsOf(actor, link, person, rsvpOfAddress)
  const awaitsConfirm = request !== null && request.confirmedAt === null

  return ok({
    id,
    ...requestedDetailsOf(request),
    ...(await getKeptTopics(actor, rsvp && { ...rsvp, email: link.email }, row, browserHash)),
    ...(request?.guestId && { guestId: request.guestId }),
    ...boardAndEventPathsOf(row, givesSeat ? rsvp : null),
    state: rsvp && person && !awaitsConfirm ? guestState(rsvp, person) : 'unconfirmed',
    earlierAnswers: rsvp ? await readEarlierAnswersForForm(row, rsvp.personId) : undefined,
    givesSeat,
    undo: rsvp && (await previewCancellationUndo(rsvp)),
    roles: rsvp ? await listRolesLostOnCancel(event.id, rsvp.personId) : [],
    event,
    personId: rsvp?.personId ?? null,
    email: link.email,
    name: person?.name || request?.name || '',
    known: person?.name && awaitsConfirm ? existingGuestDetailsOf(person, rsvpOfAddress, request.name) : null,
    addressHasRsvp: Boolean(person && rsvpOfAddress && isActiveRsvp(guestState(rsvpOfAddress, person))),
    place: event.mine?.place ?? null,
    first,
    mayActForGuest,
    nameChoice: nameChoiceOfLink(await readNameChoice(db(), event.id, person?.id ?? null), mayActForGuest),
    asksStillComing: await asksIfStillComing(rsvp, row),
    mayJoinOnline: rsvp !== null && (await readMayJoinOnline({ ...rsvp, event: row })),
  })
}

/** Showing a name may need a sign-in. Hiding it never does. */
function nameChoiceOfLink(choice: NameChoice, mayActForGuest: boolean): NameChoice | null {
  if (mayActForGuest) return choice

  return choice.named ? { named: true, alwaysNamed: null } : null
}

/** Finds the request or RSVP that a token names, unless the token is wrong or has expired. */
async function checkRsvpLink(text: string): Promise<Result<{ id: string; link: RsvpLink; givesSeat: boolean }>> {
  const token = readToken(text)
  const link = token && (await findRsvpLink(db(), token.id))

  if (!token || !link || checkToken(token, rsvpTokenScope(link), new Date()) === 'bad') return invalidLinkError()
  if (!isRsvpLinkValid(token, link, new Date()))
    return fail('conflict', 'link-expired', t('This event is over, so its link no longer works.'))

  const admitted = await checkMayJoin(db(), link.email)
  return admitted.ok ? ok({ id: token.id, link, givesSeat: tokenGivesSeat(token, rsvpTokenScope(link)) }) : admitted
}

/** What the guest entered in the RSVP form. Confirming takes care of the topic and the subscription. */
function requestedDetailsOf(
  request: RsvpRequest | null,
): Pick<RsvpLinkView, 'topic' | 'mode' | 'plusOnes' | 'answers' | 'subscribe'> {
  if (!request) return { topic: '', mode: null, plusOnes: 0, answers: null, subscribe: false }

  const { topic, subscribe, mode, plusOnes, answers } = sentFormOf(request)
  const isConfirmed = request.confirmedAt !== null
  return { topic: isConfirmed ? '' : topic, subscribe: !isConfirmed && subscribe, mode, plusOnes, answers }
}

/** @param seat - the RSVP that the paths name; null for the paths that everyone gets */
function boardAndEventPathsOf(event: EventRow, seat: Rsvp | null): Pick<RsvpLinkView, 'boardPath' | 'eventPath'> {
  const seatPath = seat && seatPathOf({ ...seat, event })
  if (!seatPath) return { boardPath: paths.board(event.slug), eventPath: paths.event(event.slug) }

  return { boardPath: seatPath, eventPath: `${seatPath}?to=event` }
}

async function asksIfStillComing(rsvp: Rsvp | null, event: EventRow): Promise<boolean> {
  if (!rsvp || event.status !== 'published') return false

  return shouldAskIfStillComing(rsvp, event.startsAt, new Date()) && !(await hasFewerReminders(event.id))
}

function existingGuestDetailsOf(person: Person, rsvp: Rsvp | null, typed: string): RsvpLinkView['known'] {
  const earlier = rsvp && { state: guestState(rsvp, person), plusOnes: rsvp.plusOnes }
  return {
    otherName: differsFromAccountName(person, typed) ? typed : null,
    rsvp: isActiveRsvp(earlier?.state) ? earlier : null,
  }
}

/**
 * What a visitor may do with an RSVP link. `first` means that confirming also signs them in. `mayActForGuest` means
 * that they may change the name and propose topics.
 */
async function rsvpLinkPermissionsOf(
  actor: Actor,
  { request, rsvp }: RsvpLink,
  person: Person | null,
  known: Rsvp | null,
): Promise<{ first: boolean; mayActForGuest: boolean }> {
  const role = person !== null && (await hasPrivilegedRole(db(), person))
  const confirmSignsIn =
    request !== null &&
    rsvp === null &&
    shouldSignInOnRsvpConfirm({
      first: known === null,
      requestedAt: request.createdAt,
      now: new Date(),
      hasRole: role,
      hasSession: actor.kind === 'member',
    })
  const isTheirs = actor.kind === 'member' && actor.id === person?.id
  const hasSignedIn = person?.hasSignedIn ?? false
  return {
    first: confirmSignsIn,
    mayActForGuest: mayLinkActForGuest({ hasRole: role, hasSignedIn, isTheirs, signsIn: confirmSignsIn }),
  }
}

export type ManagedEvent = EventRow &
  EventStats & {
    moderators: { id: string; name: string }[]
  }

/** An event with its guest counts, for organizers, and for its moderators once it is published. */
export async function getEventWithGuestCounts(actor: Actor, id: string): Promise<Result<ManagedEvent>> {
  const event = await checkMaySeeGuests(actor, id)
  return event.ok ? ok(await withGuestCounts(event.value)) : event
}

/** An event with its guest counts for the check-in page, which its hosts may see too. */
export async function getCheckInEvent(actor: Actor, id: string): Promise<Result<ManagedEvent>> {
  const event = await checkMayCheckIn(actor, id)
  return event.ok ? ok(await withGuestCounts({ ...event.value, moderators: await rows.listModerators(id) })) : event
}

async function withGuestCounts(event: Omit<ManagedEvent, keyof EventStats>): Promise<ManagedEvent> {
  return { ...event, ...(await readEventStats(event.id)) }
}

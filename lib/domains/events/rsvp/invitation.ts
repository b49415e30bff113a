import { linkRsvpToParticipant } from '#domains/events/attendance/store'
import { invitationTokenScopeOf } from '#domains/events/invitations/mail'
import type { InvitationInput } from '#domains/events/invitations/schema'
import { getsNotesAfterNo, hasDeclined } from '#domains/events/invitations/store-cant-make-it'
import { findInvitee } from '#domains/events/invitations/store-invitees'
import type { InvitationView, RememberedSeat } from '#domains/events/invitations/view'
import { readEventById } from '#domains/events/lists/store'
import { checkEventAcceptsRsvps, invalidLinkError, noSuchEvent, rsvpsClosed } from '#domains/events/rules'
import { guestState, isOnWaitlist, type RsvpState } from '#domains/events/rules-guest-state'
import { isPublicEvent } from '#domains/events/rules-status'
import { type Guest, seatOrWaitlistGuests } from '#domains/events/seats-and-waitlist/commands-seat-or-waitlist'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { findEvent, findRsvp, findRsvps } from '#domains/events/store'
import { mayJoin } from '#domains/people/person/membership'
import { personBlockedError } from '#domains/people/person/rules'
import { findPersonByEmail, lockOrCreatePeopleByEmail, savePersonNameAndTimeZone } from '#domains/people/person/store'
import { type Actor, isOwnEmail, type Member } from '#lib/auth/actor'
import { makeSeatCookie } from '#lib/auth/seat-cookie'
import { checkToken, readToken, tokenGivesSeat } from '#lib/auth/token'
import { db, type Tx } from '#lib/db/client'
import { makeInvitationCookie, readInvitationCookie } from '#lib/http/invitation-cookie'
import { newId } from '#lib/ids'
import { ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import { rsvpAsMember } from './commands.ts'
import { batchRsvpsByEvent } from './commands-batch-by-event.ts'
import { readNameChoice, saveNameChoice } from './name-choice.ts'

// Invitations get forwarded, so an invitation's link can create an RSVP, but not change one. The links that do
// are emailed to the guest's own address.

type Invited = { eventId: string; recipientId: string; email: string; name: string; givesSeat: boolean }

/**
 * Finds the recipient and event of an invitation's token; null if the token is invalid. An expired token is accepted,
 * because the event may have moved, and an event that is over refuses RSVPs anyway.
 */
export async function resolveInvitation(tokenText: string): Promise<Invited | null> {
  const [eventId = '', ...rest] = tokenText.split('.')
  const token = readToken(rest.join('.'))
  if (!token) return null
  const where = { id: token.id }
  const recipient = (await db().subscription.findUnique({ where })) ?? (await db().person.findUnique({ where }))
  if (!recipient || checkToken(token, invitationTokenScopeOf(eventId, recipient.email), new Date()) === 'bad')
    return null
  if (!(await mayJoin(db(), recipient.email))) return null

  const givesSeat = tokenGivesSeat(token, invitationTokenScopeOf(eventId, recipient.email))
  return { eventId, recipientId: recipient.id, email: recipient.email, name: recipient.name ?? '', givesSeat }
}

/** The signed-in member, if they opened someone else's invitation. They then RSVP for themselves. Otherwise null. */
export const forwardedMemberOf = (actor: Actor, { email }: Invited): Member | null =>
  actor.kind === 'member' && !isOwnEmail(actor, email) ? actor : null

/** The data for an invitation's page. Writes nothing. */
export async function getInvitation(actor: Actor, tokenText: string): Promise<Result<InvitationView>> {
  const invited = await resolveInvitation(tokenText)
  if (!invited) return invalidLinkError()
  const member = forwardedMemberOf(actor, invited)
  const guest = member ?? invited
  const [event, { name, state, plusOnes, personId }] = await Promise.all([
    readEventById(invited.eventId),
    readInviteeRsvpState(invited.eventId, guest),
  ])
  if (!event || !isPublicEvent(event)) return noSuchEvent()
  const open = checkEventAcceptsRsvps({ status: event.status, overAt: new Date(event.overAt) }, new Date())
  const possible = open.ok && !state && event.rsvpsClosed ? rsvpsClosed() : open
  return ok({
    event,
    givesSeat: invited.givesSeat,
    forwarded: member !== null,
    email: guest.email,
    name,
    state,
    plusOnes,
    named: !state && personId !== null && (await readNameChoice(db(), event.id, personId)).named,
    declined: state || member ? null : await readDecline(invited),
    closed: possible.ok ? null : possible.failure.message,
  })
}

/** A member's answer to their invitation, if they can't make it. */
export async function getOwnDecline(actor: Actor, eventId: string): Promise<InvitationView['declined']> {
  return actor.kind === 'member' ? readDecline({ eventId, email: actor.email }) : null
}

async function readDecline({
  eventId,
  email,
}: Pick<Invited, 'eventId' | 'email'>): Promise<InvitationView['declined']> {
  if (!(await hasDeclined(db(), eventId, email))) return null

  const invitee = await findInvitee(db(), eventId, email)
  return { getsNotes: await getsNotesAfterNo(db(), eventId, email), hasRole: invitee?.hasRole ?? false }
}

async function readInviteeRsvpState(
  eventId: string,
  { email, name }: Pick<Invited, 'email' | 'name'>,
): Promise<Pick<InvitationView, 'name' | 'state' | 'plusOnes'> & { personId: string | null }> {
  const person = await findPersonByEmail(db(), email)
  const rsvp = person && (await findRsvp(db(), eventId, person.id))
  return {
    name: person?.name || name,
    state: rsvp && invitationStateOf(guestState(rsvp, person)),
    plusOnes: rsvp?.plusOnes ?? 0,
    personId: person?.id ?? null,
  }
}

/**
 * The Set-Cookie headers that store the invitation in a visitor's browser. Only the press that created the seat also
 * names it. Members need none: they have a session.
 */
export async function invitationCookiesFor(
  actor: Actor,
  tokenText: string,
  { created }: { created: boolean },
): Promise<string[]> {
  const invited = actor.kind === 'visitor' && (await resolveInvitation(tokenText))
  const event = invited && (await findEvent(invited.eventId))
  if (!event) return []

  const invitation = makeInvitationCookie(event, tokenText)
  const where = { eventId: event.id, person: { email: invited.email } }
  const rsvp = created && invited.givesSeat && (await db().rsvp.findFirst({ where }))
  if (!rsvp) return [invitation]

  const seat = { rsvpId: rsvp.id, generation: rsvp.generation, opensCall: false, browser: null }
  return [invitation, makeSeatCookie(event, seat)]
}

/** The visitor's RSVP to this event, found by the invitation cookie. Null if there is none or it has ended. */
export async function findRsvpOfInvitationCookie(
  cookies: string | null,
  eventId: string,
): Promise<RememberedSeat | null> {
  const tokenText = readInvitationCookie(cookies, eventId)
  const invited = tokenText && (await resolveInvitation(tokenText))
  if (!invited || invited.eventId !== eventId) return null
  const { name, state } = await readInviteeRsvpState(eventId, invited)
  return state && state !== 'ended'
    ? { name, email: invited.email, state, by: 'invitation-cookie', joinPath: null }
    : null
}

/** Records that the invitation cookie's RSVP and a board participant are one person, who then counts only once. */
export async function linkCookieRsvpToParticipant(
  cookies: string | null,
  eventId: string,
  participantId: string,
): Promise<void> {
  const tokenText = readInvitationCookie(cookies, eventId)
  const invited = tokenText && (await resolveInvitation(tokenText))
  const person = invited && invited.eventId === eventId && (await findPersonByEmail(db(), invited.email))
  const rsvp = person && (await findRsvp(db(), eventId, person.id))
  if (rsvp) await linkRsvpToParticipant(db(), rsvp.id, participantId)
}

/** Simplifies an RSVP's state for the invitation page, which must not reveal who ended the RSVP. */
export function invitationStateOf(state: RsvpState): NonNullable<InvitationView['state']> {
  if (state === 'going' || state === 'to-approve') return state
  return isOnWaitlist(state) ? 'waitlisted' : 'ended'
}

type Acceptance = Invited & { input: InvitationInput }

const acceptBatched = batchRsvpsByEvent(acceptInvitations)

/** Handles the button on an invitation's page: RSVPs for the recipient, or for another member who is signed in. */
export async function rsvpByInvitation(
  actor: Actor,
  tokenText: string,
  input: InvitationInput,
): Promise<Result<{ created: boolean }>> {
  const invited = actor.kind === 'member' && (await resolveInvitation(tokenText))
  const member = invited && forwardedMemberOf(actor, invited)
  if (!member) return acceptInvitation(tokenText, input)
  if (await findRsvp(db(), invited.eventId, member.id)) return ok({ created: false })
  const done = await rsvpAsMember(member, invited.eventId, input)
  return done.ok ? ok({ created: true }) : done
}

/**
 * Creates the recipient's RSVP, since the invitation's link proves that the address is theirs. An existing
 * RSVP stays unchanged, even if it is canceled.
 */
export async function acceptInvitation(
  tokenText: string,
  input: InvitationInput,
): Promise<Result<{ created: boolean }>> {
  const invited = await resolveInvitation(tokenText)
  return invited
    ? acceptBatched(invited.eventId, { ...invited, name: invited.name || input.name || '', input })
    : invalidLinkError()
}

async function acceptInvitations(
  tx: Tx,
  eventId: string,
  acceptances: readonly Acceptance[],
): Promise<Result<{ created: boolean }[]>> {
  const people = await lockOrCreatePeopleByEmail(tx, acceptances)
  if (people.some(({ person }) => person.removedAt)) return personBlockedError()
  // A recipient may have deleted their data or changed their address while this transaction waited for the lock.
  const subscribers = people
    .filter(({ person, recipientId }) => person.id !== recipientId)
    .map(({ recipientId: id, email }) => ({ id, email }))
  if ((await tx.subscription.count({ where: { OR: subscribers } })) < subscribers.length) return invalidLinkError()
  const seats = await lockSeats(tx, eventId)
  if (!seats) return noSuchEvent()
  const known = await findRsvps(
    tx,
    eventId,
    people.map(({ person }) => person.id),
  )
  const isNew = ({ person }: (typeof people)[number]) => !known.some(({ personId }) => personId === person.id)
  const guests: Guest[] = []
  for (const { person, email, name, input } of people.filter(isNew)) {
    if (!person.name && !name) return wrongField('name', t('Your name is missing.'))
    if (!person.name) await savePersonNameAndTimeZone(tx, person.id, { name })
    guests.push({ ...input, personId: person.id, email, rsvpId: newId() })
  }
  const admitted = await seatOrWaitlistGuests(tx, seats, guests)
  if (!admitted.ok) return admitted

  for (const { person, input } of people.filter(isNew))
    await saveNameChoice(tx, { eventId, personId: person.id }, { named: input.named, wasNamed: input.wasNamed })

  return ok(people.map((one) => ({ created: isNew(one) })))
}

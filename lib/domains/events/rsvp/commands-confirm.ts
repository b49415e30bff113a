import { differsFromAccountName, invalidLinkError, noSuchEvent, shouldSignInOnRsvpConfirm } from '#domains/events/rules'
import {
  type Answer,
  answersToFormFields,
  didFormShowQuestions,
  questionsOf,
} from '#domains/events/rules-rsvp-questions'
import type { SeatMode } from '#domains/events/schema'
import type { LockedSeats } from '#domains/events/seats-and-waitlist/commands'
import {
  type Guest,
  type OwnSeatChoices,
  seatOrWaitlistGuests,
} from '#domains/events/seats-and-waitlist/commands-seat-or-waitlist'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { findRsvps } from '#domains/events/store'
import { unblockConfirmedAddresses } from '#domains/mail/unblock-address'
import { personBlockedError } from '#domains/people/person/rules'
import { createSessions, lockOrCreatePeopleByEmail, type NewSession } from '#domains/people/person/store'
import { subscribeConfirmedEmail } from '#domains/people/subscriptions/commands'
import { recordConfirmedRequests } from '#domains/site/unconfirmed-requests'
import type { Actor } from '#lib/auth/actor'
import { db, type Tx } from '#lib/db/client'
import type { Person, Rsvp, RsvpRequest } from '#lib/db/generated/client'
import { findRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { resolveRsvpLink } from './commands.ts'
import { batchRsvpsByEvent } from './commands-batch-by-event.ts'
import { changePlusOnes } from './commands-guest-changes.ts'
import {
  type GuestNameInput,
  type LinkAction,
  type LinkContext,
  noSession,
  type RsvpActionResult,
  saveGuestName,
  saveGuestTopic,
} from './commands-name-and-topic.ts'
import { findRsvpRequests, hasPrivilegedRole, markRsvpRequestsConfirmed } from './store.ts'
import { keepTopicsOfEarlierForms, keepUnpostedTopic } from './unposted-topics.ts'

type ConfirmInput = GuestNameInput &
  OwnSeatChoices & { topic?: string | null | undefined } & {
    [Choice in 'subscribe' | 'asPlusOne' | 'replacePlusOnes' | 'moveVotes' | 'useTypedName']?: boolean | undefined
  }

/** One click on Confirm. It carries the client's IP `address`, since batches run outside the HTTP request. */
type ConfirmAttempt = LinkContext & {
  actor: Actor
  input: ConfirmInput
  token: string
  requestId: string
  email: string
  name: string
  address: string | null
}

/** An attempt whose person is locked. `isNewPerson` means that this batch created them. */
type LockedAttempt = ConfirmAttempt & { person: Person; isNewPerson: boolean }

/** An attempt with the request that it confirms, and the active RSVP that its person may already have. */
type MatchedAttempt = LockedAttempt & { request: RsvpRequest; earlierRsvp: Rsvp | undefined }

/** An attempt whose person has an RSVP now. `isFirstRsvp` means that they had none before, not even a canceled one. */
type SeatedAttempt = MatchedAttempt & { isFirstRsvp: boolean }

const confirmBatched = batchRsvpsByEvent(confirmRsvpBatch)

/**
 * Confirms an RSVP request: seats or waitlists the guest, emails them about it, proposes their topic, and may sign them
 * in. Idempotent, and a person never gets two RSVPs to one event. The name in the request replaces a saved name only with
 * `useTypedName`, because anyone can submit the form with someone else's email address.
 */
export async function confirmRsvp(
  actor: Actor,
  token: string,
  input: ConfirmInput,
  visit: LinkContext,
): Promise<Result<RsvpActionResult>> {
  const link = await resolveRsvpLink(db(), token)
  if (!link.ok) return link

  const { request, email, eventId } = link.value
  if (!request) return fail('conflict', 'already-confirmed', t('You’ve already confirmed this.'))

  const name = input.name ?? request.name
  const address = findRequestContext()?.address ?? null
  return confirmBatched(eventId, { ...visit, actor, input, token, requestId: request.id, email, name, address })
}

/** Confirms several people's RSVP requests in the given order. If one is refused, that refusal is returned. */
async function confirmRsvpBatch(
  tx: Tx,
  eventId: string,
  attempts: readonly ConfirmAttempt[],
): Promise<Result<RsvpActionResult[]>> {
  // Lock the Person rows first, and then the Event row (rule 1).
  const locked = await lockPeople(tx, attempts)
  if (locked.some(({ person }) => person.removedAt)) return personBlockedError()
  const seats = await lockSeats(tx, eventId)
  if (!seats) return noSuchEvent()

  const matched = await matchRequests(tx, eventId, locked)
  if (!matched.ok) return matched

  const requests = matched.value.map(({ request }) => request)
  await unblockConfirmedAddresses(tx, requests)

  const seated = await seatGuests(tx, seats, matched.value)
  if (!seated.ok) return seated
  await keepTopicsOfEarlierForms(tx, eventId, requests)

  const resultsByEmail = new Map<string, RsvpActionResult>()
  const sessions: NewSession[] = []
  for (const attempt of seated.value) {
    const finished = await finishGuest(tx, eventId, attempt, seats.now)
    if (!finished.ok) return finished

    const { email, person, userAgent } = attempt
    const { session } = finished.value
    resultsByEmail.set(email, { ...finished.value, ...voteMoveOf(attempt) })
    if (session) sessions.push({ id: session.id, personId: person.id, userAgent, bySignIn: false })
  }
  await createSessions(tx, sessions, seats.now)

  return ok(locked.map(({ email }) => resultsByEmail.get(email) ?? noSession))
}

function voteMoveOf({ input, request, person }: SeatedAttempt): Pick<RsvpActionResult, 'voteMove'> {
  const { eventId, guestId } = request
  return input.moveVotes && guestId ? { voteMove: { eventId, guestId, personId: person.id } } : {}
}

async function lockPeople(tx: Tx, attempts: readonly ConfirmAttempt[]): Promise<LockedAttempt[]> {
  const locked = await lockOrCreatePeopleByEmail(tx, attempts)

  return locked.map(({ isNew, ...attempt }) => ({ ...attempt, isNewPerson: isNew }))
}

/** Finds each attempt's request and earlier RSVP. Leaves out attempts whose request is already confirmed. */
async function matchRequests(
  tx: Tx,
  eventId: string,
  attempts: readonly LockedAttempt[],
): Promise<Result<MatchedAttempt[]>> {
  const requestIds = attempts.map(({ requestId }) => requestId)
  const requests = await findRsvpRequests(tx, requestIds)

  const knownPersonIds = attempts.flatMap(({ person, isNewPerson }) => (isNewPerson ? [] : person.id))
  const rsvps = knownPersonIds.length > 0 ? await findRsvps(tx, eventId, knownPersonIds) : []

  const matched: MatchedAttempt[] = []
  for (const attempt of attempts) {
    const { person, requestId } = attempt
    const stored = requests.find(({ id }) => id === requestId)
    // A missing request means that the person deleted their data meanwhile, so nothing about them may be stored.
    if (!stored) return invalidLinkError()
    if (stored.confirmedAt) continue

    const earlierRsvp = rsvps.find(({ personId, status }) => personId === person.id && status !== 'cancelled')
    // If the address already has an RSVP under another name, ignore this form's answers and its wish to subscribe.
    const isForSomeoneElse = earlierRsvp && differsFromAccountName(person, stored.name)
    const request = isForSomeoneElse ? { ...stored, answers: null, subscribe: false } : stored

    matched.push({ ...attempt, request, earlierRsvp })
  }

  return ok(matched)
}

/** Gives each guest a seat or a place on the waitlist, enqueues their email, and marks their request as confirmed. */
async function seatGuests(
  tx: Tx,
  seats: LockedSeats,
  attempts: readonly MatchedAttempt[],
): Promise<Result<SeatedAttempt[]>> {
  const guests = attempts.map((attempt) => ({ ...guestToSeat(seats, attempt), attempt }))
  const admitted = await seatOrWaitlistGuests(tx, seats, guests)
  if (!admitted.ok) return admitted

  const confirmed = admitted.value.map(({ attempt, rsvpId }) => ({ requestId: attempt.request.id, rsvpId }))
  await markRsvpRequestsConfirmed(tx, confirmed, seats.now)
  await recordConfirmedRequests(
    tx,
    attempts.map(({ email }) => email),
  )

  return ok(admitted.value.map(({ attempt, isNew }) => ({ ...attempt, isFirstRsvp: isNew })))
}

/** Builds the guest to seat from an RSVP request. Choices on the confirmation page override the RSVP form's. */
function guestToSeat({ event }: LockedSeats, { input, request, person }: MatchedAttempt): Guest {
  return {
    ...input,
    ...(!didFormShowQuestions(input) && answersToFormFields(questionsOf(event), (request.answers ?? []) as Answer[])),
    personId: person.id,
    email: request.email,
    rsvpId: request.id,
    mode: input.mode ?? (request.mode as SeatMode | null),
    // The organizer may have lowered the limit on plus-ones since the RSVP form was submitted.
    plusOnes: input.plusOnes ?? Math.min(request.plusOnes, event.plusOnes),
    askedAt: request.createdAt,
  }
}

/**
 * Does the rest of what one guest asked for: a plus-one, their name and topic, and a subscription. If the result names a
 * session, the caller creates it.
 */
async function finishGuest(
  tx: Tx,
  eventId: string,
  attempt: SeatedAttempt,
  now: Date,
): Promise<Result<RsvpActionResult>> {
  const { actor, person, email, input, request, earlierRsvp } = attempt

  const plusOnes = changedPlusOnesOf(attempt)
  if (plusOnes !== null) {
    const changed = await changePlusOnes(tx, attempt.token, plusOnes)
    if (!changed.ok) return changed
  }

  const hasRole = !attempt.isNewPerson && (await hasPrivilegedRole(tx, person))
  const signsIn = shouldSignInOnRsvpConfirm({
    first: attempt.isFirstRsvp,
    requestedAt: request.createdAt,
    now,
    hasRole,
    hasSession: actor.kind === 'member',
  })

  const call = { actor, person, eventId, role: hasRole, signsIn }
  const renamed = await saveGuestName(tx, call, { ...input, name: nameAfterConfirming(attempt) })
  if (!renamed.ok) return renamed
  const topic = await postOrKeepTopic(tx, { ...call, person: renamed.value }, attempt)

  if (input.subscribe ?? request.subscribe)
    await subscribeConfirmedEmail(tx, { email, source: 'rsvp', askedAt: request.createdAt }, attempt.address)

  if (signsIn) return ok({ ...topic, session: { id: newId(), email } })
  if (earlierRsvp) return ok({ ...topic, ...noSession, outcome: plusOnes === null ? 'unchanged' : 'plus-one' })
  return ok({ ...topic, ...noSession })
}

/** Decides what becomes of a request's topic. One that isn't posted or held stays unposted, and never costs the seat. */
async function postOrKeepTopic(
  tx: Tx,
  call: LinkAction,
  { input, request, person, isNewPerson, topics }: SeatedAttempt,
): Promise<Pick<RsvpActionResult, 'topic' | 'topicRefused'>> {
  const { topic = request.topic } = input
  if (!topic) return {}

  // It may be someone else's, so it is posted only from a field.
  const cameUnderOtherName = !input.topic && !isNewPerson && differsFromAccountName(person, request.name)
  const placed = cameUnderOtherName ? null : await saveGuestTopic(tx, call, { topic }, topics)
  if (placed?.ok) return { topic }

  await keepUnpostedTopic(tx, request.id, topic)
  return { topicRefused: placed?.failure.code ?? 'other-name' }
}

/** The new number of plus-ones for the RSVP that the address already has. Null if nothing changes. */
function changedPlusOnesOf({ input, earlierRsvp }: MatchedAttempt): number | null {
  if (!earlierRsvp) return null
  if (input.asPlusOne) return earlierRsvp.plusOnes + 1

  const { replacePlusOnes, plusOnes = earlierRsvp.plusOnes } = input
  return replacePlusOnes && plusOnes !== earlierRsvp.plusOnes ? plusOnes : null
}

/** If the address already has an RSVP, another typed name is more likely that of a second person. */
function nameAfterConfirming({ person, input, request, earlierRsvp }: MatchedAttempt): string | undefined {
  if (input.useTypedName && !earlierRsvp && request.name) return request.name

  return person.name || input.name
}

import { takeBackAttendance } from '#domains/events/attendance/take-back'
import { requestNotesAfterNo } from '#domains/events/invitations/store-cant-make-it'
import { giveUpLockedRole } from '#domains/events/roles/commands'
import {
  notifyOrganizersIfModerator,
  releaseRoles,
  restoreRoles,
} from '#domains/events/roles/commands-release-and-restore'
import {
  checkEventAcceptsRsvps,
  checkPlusOnes,
  checkRsvpDeadline,
  eventIsOver,
  invalidLinkError,
  isRsvpLinkValid,
  nextCalendarSequence,
  noSuchEvent,
  rsvpTokenScope,
} from '#domains/events/rules'
import {
  type AnswerFields,
  checkRsvpAnswers,
  didFormShowQuestions,
  questionsOf,
} from '#domains/events/rules-rsvp-questions'
import type { SeatMode } from '#domains/events/schema'
import { scheduleApprovalMail } from '#domains/events/seats-and-waitlist/approval'
import { fillFreeSeatsFromWaitlist, type LockedSeats } from '#domains/events/seats-and-waitlist/commands'
import {
  checkRepeatRsvpRateLimit,
  type OwnSeatChoices,
  rsvpStatusMail,
  seatOrWaitlistGuest,
} from '#domains/events/seats-and-waitlist/commands-seat-or-waitlist'
import { enqueuePendingRsvpTopics } from '#domains/events/seats-and-waitlist/pending-topics'
import { statusAfterUndo } from '#domains/events/seats-and-waitlist/rules'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { setRsvpStatus } from '#domains/events/seats-and-waitlist/store-rsvp-updates'
import * as store from '#domains/events/store'
import { enqueueMail } from '#domains/mail/outbox'
import { checkMayJoin } from '#domains/people/person/membership'
import { personBlockedError } from '#domains/people/person/rules'
import { lockPerson } from '#domains/people/person/store'
import type { Actor } from '#lib/auth/actor'
import { checkToken, readToken } from '#lib/auth/token'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import type { Rsvp } from '#lib/db/generated/client'
import { limitConcurrentTransactions } from '#lib/db/limit-concurrent-transactions'
import { newId } from '#lib/ids'
import { fail, ok, type Result, signInFirst } from '#lib/result'
import { t } from '#lib/translation/t'
import { browserKeyOf } from './code.ts'
import { type NameChoiceInput, saveNameChoice } from './name-choice.ts'
import { cancelRsvpRow, createRsvpRequest, findRsvpLink, queuedAtForFrontOfWaitlist, type RsvpLink } from './store.ts'

type RsvpRequestInput = AnswerFields & {
  name: string
  email: string
  topic?: string | undefined
  mode?: SeatMode | undefined
  plusOnes?: number | undefined
  subscribe?: boolean | undefined
}

/** Checks an RSVP form against its event, and returns the request to store. */
export async function checkRsvpRequest(
  slug: string,
  input: RsvpRequestInput,
): Promise<Result<Parameters<typeof createRsvpRequest>[1]>> {
  const event = await store.findEventBySlug(slug)
  if (!event) return noSuchEvent()

  const now = await readDatabaseTime(db())
  const open = checkEventAcceptsRsvps(event, now)
  if (!open.ok) return open
  const inTime = checkRsvpDeadline(event, now)
  if (!inTime.ok) return inTime

  const { name, email, topic = null, mode = null, plusOnes = 0, subscribe = false } = input
  const allowed = checkPlusOnes(event, plusOnes)
  if (!allowed.ok) return allowed
  const answers = didFormShowQuestions(input) ? checkRsvpAnswers(questionsOf(event), input) : ok(null)
  if (!answers.ok) return answers

  return ok({
    eventId: event.id,
    name,
    email,
    topic,
    mode,
    plusOnes,
    subscribe,
    ...(answers.value && { answers: answers.value }),
  })
}

/**
 * Stores an RSVP and emails a link to confirm it. All addresses are treated alike, to hide who has an account.
 * @param guestOnBoard - finds the sender's guest on the event's board
 * @param browserHash - if given, the email also has a code that works in this browser
 */
export async function requestRsvp(
  slug: string,
  input: RsvpRequestInput,
  guestOnBoard: (eventId: string) => string | null = () => null,
  browserHash: string | null = null,
): Promise<Result<{ eventId: string }>> {
  const request = await checkRsvpRequest(slug, input)
  if (!request.ok) return request

  return transaction(async (tx) => {
    const requestId = await createRsvpRequest(tx, {
      ...request.value,
      guestId: guestOnBoard(request.value.eventId),
      browser: browserHash && browserKeyOf(browserHash),
    })
    await enqueueMail(tx, { kind: 'rsvp-request', to: input.email, payload: { requestId }, limit: 'request' })

    return ok({ eventId: request.value.eventId })
  })
}

/** Creates an RSVP for a signed-in member, who needn't confirm it by email first. */
export async function rsvpAsMember(
  actor: Actor,
  eventId: string,
  input: OwnSeatChoices & NameChoiceInput = {},
): Promise<Result<'going' | 'waitlisted'>> {
  if (actor.kind !== 'member') return signInFirst()

  return limitConcurrentTransactions(() =>
    transaction(async (tx) => {
      if ((await lockPerson(tx, actor.id))?.removedAt !== null) return personBlockedError()
      const seats = await lockSeats(tx, eventId)
      if (!seats) return noSuchEvent()

      const done = await seatOrWaitlistGuest(tx, seats, {
        ...input,
        personId: actor.id,
        email: actor.email,
        rsvpId: newId(),
      })
      if (!done.ok) return done

      await saveNameChoice(tx, { eventId, personId: actor.id }, input)
      return ok(done.value.status)
    }),
  )
}

export async function cancelRsvpAsMember(actor: Actor, eventId: string): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()

  return limitConcurrentTransactions(() =>
    transaction(async (tx) => {
      await lockPerson(tx, actor.id)
      const seats = await lockSeats(tx, eventId)
      const rsvp = seats && (await store.findRsvp(tx, eventId, actor.id))

      return rsvp ? cancelLockedRsvp(tx, seats, rsvp, actor.email) : noSuchEvent()
    }),
  )
}

/**
 * Cancels an RSVP and emails the guest. The seat goes to the waitlist, and their roles become open again. Idempotent.
 * The caller must lock the Person and Event rows.
 * @param why - set if an organizer cancels the RSVP (`byDesk`), with their reason for the email
 */
export async function cancelLockedRsvp(
  tx: Tx,
  seats: LockedSeats,
  rsvp: Rsvp,
  email: string,
  why: { byDesk?: true; reason?: string } = {},
): Promise<Result<null>> {
  if (rsvp.status === 'cancelled') return ok(null)
  if (seats.now >= seats.plan.overAt) return eventIsOver()

  const invited = rsvp.sequence >= 0
  const sequence = invited ? nextCalendarSequence(rsvp.sequence, seats.event.sequence) : rsvp.sequence
  const freedRoles = await releaseRoles(tx, { id: rsvp.personId, email }, seats.event.id)
  await cancelRsvpRow(tx, rsvp, sequence, seats.now, why.byDesk, freedRoles)
  await notifyOrganizersIfModerator(tx, seats.event.id, email)
  await requestNotesAfterNo(tx, [seats.event.id], email)
  await takeBackAttendance(tx, rsvp, seats, why)

  await enqueueMail(tx, {
    kind: 'rsvp-cancelled',
    to: email,
    payload: { rsvpId: rsvp.id, sequence: invited ? sequence : null, ...why },
  })
  await fillFreeSeatsFromWaitlist(tx, seats.event.id)

  return ok(null)
}

/**
 * Checks the token of an RSVP link and finds its RSVP or request. Takes no locks, so a caller that writes must lock the
 * person and the event, then read the RSVP again.
 */
export async function resolveRsvpLink(tx: Tx, text: string): Promise<Result<RsvpLink>> {
  const token = readToken(text)
  const link = token && (await findRsvpLink(tx, token.id))
  if (!token || !link) return invalidLinkError()

  const now = await readDatabaseTime(tx)
  const verdict = checkToken(token, rsvpTokenScope(link), now)
  if (verdict === 'bad') return invalidLinkError()
  if (!isRsvpLinkValid(token, link, now))
    return fail('conflict', 'link-expired', t('This event is over, so its link no longer works.'))

  const admitted = await checkMayJoin(tx, link.email)
  return admitted.ok ? ok(link) : admitted
}

/** Finds the RSVP of a link and locks its person, then its event. */
export async function lockRsvpByLink(
  tx: Tx,
  text: string,
): Promise<Result<{ seats: LockedSeats; rsvp: Rsvp; email: string }>> {
  const link = await resolveRsvpLink(tx, text)
  if (!link.ok) return link
  if (!link.value.rsvp) return fail('conflict', 'not-confirmed', t('Confirm your RSVP first.'))

  if ((await lockPerson(tx, link.value.rsvp.personId))?.removedAt !== null) return personBlockedError()
  const seats = await lockSeats(tx, link.value.eventId)
  const rsvp = seats && (await store.findRsvp(tx, link.value.eventId, link.value.rsvp.personId))

  return rsvp ? ok({ seats, rsvp, email: link.value.email }) : invalidLinkError()
}

/** Cancels the RSVP of the guest with this RSVP link. Idempotent. */
export async function cancelRsvpByLink(text: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    const locked = await lockRsvpByLink(tx, text)
    if (!locked.ok) return locked

    const { seats, rsvp, email } = locked.value
    return cancelLockedRsvp(tx, seats, rsvp, email)
  })
}

/** Gives back the moderator's role that canceling left them. A link may do so, as it frees every other role. Idempotent. */
export async function stopModeratingByLink(text: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    const locked = await lockRsvpByLink(tx, text)
    if (!locked.ok) return locked

    const { seats, rsvp, email } = locked.value
    if (rsvp.status !== 'cancelled') return fail('conflict', 'has-rsvp', t('Cancel your RSVP first.'))

    return giveUpLockedRole(tx, seats, { id: rsvp.personId, email }, 'moderator')
  })
}

/** Restores the canceled RSVP of the guest with this RSVP link. Idempotent. */
export async function undoCancelByLink(text: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    const locked = await lockRsvpByLink(tx, text)
    return locked.ok ? undoLockedCancellation(tx, locked.value) : locked
  })
}

/** Restores the signed-in member's own canceled RSVP. Idempotent. */
export async function undoCancelAsMember(actor: Actor, eventId: string): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()

  return limitConcurrentTransactions(() =>
    transaction(async (tx) => {
      if ((await lockPerson(tx, actor.id))?.removedAt !== null) return personBlockedError()
      const seats = await lockSeats(tx, eventId)
      const rsvp = seats && (await store.findRsvp(tx, eventId, actor.id))

      return rsvp ? undoLockedCancellation(tx, { seats, rsvp, email: actor.email }) : noSuchEvent()
    }),
  )
}

/**
 * Undoes a guest's own cancellation (not an organizer's), and restores their roles that are still open. If no seat is
 * available, a waitlisted guest gets their old place back. A guest who had a seat then goes to the front of the
 * waitlist, without their roles.
 */
async function undoLockedCancellation(
  tx: Tx,
  { seats, rsvp, email }: { seats: LockedSeats; rsvp: Rsvp; email: string },
): Promise<Result<null>> {
  if (rsvp.status !== 'cancelled') return ok(null)
  if (rsvp.cancelledFrom === null)
    return fail('conflict', 'canceled-by-organizer', t('An organizer canceled your RSVP, so you can’t undo this.'))

  const open = checkEventAcceptsRsvps(seats.plan, seats.now)
  if (!open.ok) return open
  const rateLimit = await checkRepeatRsvpRateLimit(tx, email)
  if (!rateLimit.ok) return rateLimit

  const status = statusAfterUndo(seats, rsvp)
  const sequence = status === 'going' ? nextCalendarSequence(rsvp.sequence, seats.event.sequence) : rsvp.sequence
  const atHead = status === 'waitlisted' && rsvp.cancelledFrom !== 'waitlisted'
  const queuedAt = atHead ? { queuedAt: await queuedAtForFrontOfWaitlist(tx, seats.event.id, seats.now) } : {}
  await setRsvpStatus(tx, rsvp.id, status, { sequence, ...queuedAt })
  await enqueueMail(tx, rsvpStatusMail(email, rsvp.id, status, sequence))

  // A guest who had a seat and is now only waitlisted might not attend, so their roles are not restored.
  if (!atHead) await restoreRoles(tx, seats.event, rsvp, email)
  if (rsvp.awaitsApproval) await scheduleApprovalMail(tx, seats.now)
  else await enqueuePendingRsvpTopics(tx, [rsvp])

  // A free seat may be available to the guest who just rejoined the waitlist.
  await fillFreeSeatsFromWaitlist(tx, seats.event.id)

  return ok(null)
}

import { hasSavedAnswers } from '#domains/events/regulars/rules-earlier-answers'
import { markStillComing } from '#domains/events/reminders/store'
import { checkEventAcceptsRsvps, checkMayRsvpAgain, checkPlusOnes, checkRsvpDeadline } from '#domains/events/rules'
import {
  type Answer,
  type AnswerFields,
  checkRsvpAnswers,
  didFormShowQuestions,
  questionsOf,
} from '#domains/events/rules-rsvp-questions'
import type { SeatMode } from '#domains/events/schema'
import { fillFreeSeatsFromWaitlist, seatWhileWaiting } from '#domains/events/seats-and-waitlist/commands'
import {
  decideSeatStatus,
  mayTakeFreeSeats,
  offerBecomesSeat,
  seatPoolOf,
} from '#domains/events/seats-and-waitlist/rules'
import {
  cancelModeSwitch,
  requestModeSwitch,
  saveAnswers,
  setPlusOnes,
} from '#domains/events/seats-and-waitlist/store-rsvp-updates'
import { countMailsInLastHour } from '#domains/mail/outbox'
import type { Tx } from '#lib/db/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { lockRsvpByLink } from './commands.ts'

const rsvpIsCanceled = () => fail('conflict', 'not-confirmed', t('You canceled your RSVP. Undo that first.'))

/**
 * Switches a guest between in person and online. If the new mode is full, the guest keeps their seat, and with `wait`
 * also joins the new mode's waitlist. Choosing the current mode cancels a pending switch. With `keepPlace`, a
 * waitlisted guest takes a free seat and goes on waiting. Idempotent.
 */
export async function switchSeatModeByLink(
  tx: Tx,
  text: string,
  { mode, wait, keepPlace }: { mode: SeatMode; wait: boolean; keepPlace?: boolean | undefined },
): Promise<Result<null>> {
  const locked = await lockRsvpByLink(tx, text)
  if (!locked.ok) return locked
  const { seats, rsvp, email } = locked.value
  const { event, plan, now } = seats
  const open = checkEventAcceptsRsvps(event, now)
  if (!open.ok) return open
  if (rsvp.status === 'cancelled') return rsvpIsCanceled()
  if (!event.separateSeats) return fail('conflict', 'seats-shared', t('Your seat is good both in person and online.'))

  const pool = seatPoolOf(event, mode)
  if (pool === seatPoolOf(event, rsvp.mode)) {
    if (keepPlace) return ok(null)

    await cancelModeSwitch(tx, rsvp.id)
    await fillFreeSeatsFromWaitlist(tx, event.id)
    return ok(null)
  }
  if (rsvp.wantedMode === mode) return ok(null)
  if (keepPlace && rsvp.status === 'going')
    return fail('conflict', 'seated-meanwhile', t('You just got the seat you were waiting for, so we changed nothing.'))

  const isFree = decideSeatStatus(plan, { pool, size: 1 + rsvp.plusOnes }, now) === 'going'
  const mayWait = rsvp.awaitsApproval || (wait && !keepPlace)
  if (!isFree && !mayWait) return allSeatsTakenError(rsvp.status === 'going', mode)

  // Limit how often a guest may switch between in person and online, because each switch sends an email.
  const rateLimit = checkMayRsvpAgain(await countMailsInLastHour(tx, 'rsvp-seated', email))
  if (!rateLimit.ok) return rateLimit

  if (keepPlace && !rsvp.awaitsApproval) {
    await seatWhileWaiting(tx, locked.value, mode)
    return ok(null)
  }

  await requestModeSwitch(tx, rsvp, mode, seats.queueEnd)
  await fillFreeSeatsFromWaitlist(tx, event.id, isFree ? [rsvp.id] : [])
  return ok(null)
}

/** Records that the guest with this RSVP link is still coming. Fails if they have no seat. Idempotent. */
export async function confirmStillComingByLink(tx: Tx, text: string): Promise<Result<null>> {
  const locked = await lockRsvpByLink(tx, text)
  if (!locked.ok) return locked
  const { seats, rsvp } = locked.value
  const open = checkEventAcceptsRsvps(seats.event, seats.now)
  if (!open.ok) return open
  if (rsvp.status !== 'going')
    return fail('conflict', 'no-seat', t('You don’t have a seat at this event anymore, so there’s nothing to keep.'))
  await markStillComing(tx, rsvp.id, seats.now)
  return ok(null)
}

/** Gives the waiting guest with this RSVP link the offered or free seats. Fails once an offer has expired. Idempotent. */
export async function acceptSeatOffer(tx: Tx, text: string): Promise<Result<null>> {
  const locked = await lockRsvpByLink(tx, text)
  if (!locked.ok) return locked
  const { seats, rsvp } = locked.value
  const open = checkEventAcceptsRsvps(seats.event, seats.now)
  if (!open.ok) return open

  const hasOffer = rsvp.offeredUntil !== null && seats.now < rsvp.offeredUntil
  const becomesSeat = offerBecomesSeat(seats.event.startsAt, { ...rsvp, isSwitch: rsvp.wantedMode !== null })
  if (hasOffer || becomesSeat || mayTakeFreeSeats(seats.plan, rsvp.id)) {
    await fillFreeSeatsFromWaitlist(tx, seats.event.id, [rsvp.id])
    await markStillComing(tx, rsvp.id, seats.now)
    return ok(null)
  }
  if (rsvp.status === 'going' && !rsvp.wantedMode) return ok(null)
  return fail('conflict', 'no-offer', t('This offer has ended, so the seat went to the next person.'))
}

/**
 * Changes a guest's number of plus-ones. Adding some needs free seats, unless the guest is waitlisted. Freed seats go
 * to the waitlist. Idempotent.
 */
export async function changePlusOnes(tx: Tx, text: string, plusOnes: number): Promise<Result<null>> {
  const locked = await lockRsvpByLink(tx, text)
  if (!locked.ok) return locked
  const { seats, rsvp } = locked.value
  const { event, plan, now } = seats
  const open = checkEventAcceptsRsvps(event, now)
  if (!open.ok) return open
  if (rsvp.status === 'cancelled') return rsvpIsCanceled()
  const more = plusOnes - rsvp.plusOnes
  const allowed = more > 0 ? checkPlusOnes(event, plusOnes) : ok(null)
  if (!allowed.ok) return allowed
  const inTime = more > 0 ? checkRsvpDeadline(event, now) : ok(null)
  if (!inTime.ok) return inTime
  // The extra people need free seats in each mode (in person, online) in which the guest has a seat or a seat offer.
  const held = [
    ...(rsvp.status === 'going' ? [rsvp.mode] : []),
    ...(rsvp.offeredUntil ? [rsvp.wantedMode ?? rsvp.mode] : []),
  ]
  if (
    more > 0 &&
    held.some((mode) => decideSeatStatus(plan, { pool: seatPoolOf(event, mode), size: more }, now) !== 'going')
  )
    return fail('conflict', 'seats-taken', t('There aren’t enough free seats. You still have yours.'))
  await setPlusOnes(tx, rsvp.id, plusOnes)
  await fillFreeSeatsFromWaitlist(tx, event.id)
  return ok(null)
}

/**
 * Replaces a guest's answers to the event's questions. Answers to questions that were since removed are kept.
 * @param isAboutAnswers - false if the request only changes something else, which mustn't hide a regular's earlier answers
 */
export async function saveRsvpAnswersByLink(
  tx: Tx,
  text: string,
  given: AnswerFields,
  isAboutAnswers = true,
): Promise<Result<null>> {
  const locked = await lockRsvpByLink(tx, text)
  if (!locked.ok) return locked
  const { seats, rsvp } = locked.value
  if (rsvp.status === 'cancelled') return rsvpIsCanceled()

  const answers = checkRsvpAnswers(questionsOf(seats.event), given, rsvp.answers as Answer[])
  if (!answers.ok) return answers

  if (isAboutAnswers || hasSavedAnswers(rsvp)) await saveAnswers(tx, rsvp.id, answers.value, seats.now)
  return ok(null)
}

export async function saveAnswersAndPlusOnes(
  tx: Tx,
  text: string,
  { plusOnes, ...given }: AnswerFields & { plusOnes?: number | undefined },
): Promise<Result<null>> {
  const party = plusOnes === undefined ? ok(null) : await changePlusOnes(tx, text, plusOnes)
  return party.ok ? saveRsvpAnswersByLink(tx, text, given, didFormShowQuestions(given)) : party
}

function allSeatsTakenError(hasSeat: boolean, mode: SeatMode) {
  const seats = mode === 'online' ? t('All online seats are taken.') : t('All in-person seats are taken.')
  const kept = hasSeat ? t('You still have your seat.') : t('You’re still on your waitlist.')
  return fail('conflict', 'seats-taken', `${seats} ${kept}`)
}

import {
  checkEventAcceptsRsvps,
  checkMayRsvpAgain,
  checkPlusOnes,
  checkRsvpDeadline,
  nextCalendarSequence,
} from '#domains/events/rules'
import { type Answer, type AnswerFields, checkRsvpAnswers, questionsOf } from '#domains/events/rules-rsvp-questions'
import type { SeatMode } from '#domains/events/schema'
import { findRsvps } from '#domains/events/store'
import { countMailsInLastHour, enqueueMails, type UnlimitedMail } from '#domains/mail/outbox'
import type { Tx } from '#lib/db/client'
import type { Rsvp } from '#lib/db/generated/client'
import { ok, type Result } from '#lib/result'
import { scheduleApprovalMail } from './approval.ts'
import type { LockedSeats } from './commands.ts'
import { enqueuePendingRsvpTopics } from './pending-topics.ts'
import { decideSeatStatus, type SeatStatus, seatPlanWithNewParty, seatPoolOf } from './rules.ts'
import { createRsvps, type NewRsvp } from './store.ts'
import { saveAnswers, saveGuestTimeZone, setRsvpStatus } from './store-rsvp-updates.ts'

export type SeatChoices = { mode?: SeatMode | null | undefined; plusOnes?: number | undefined } & AnswerFields

/** A guest's RSVP choices, plus the time zone of their own browser. */
export type OwnSeatChoices = SeatChoices & { timeZone?: string | undefined }

/**
 * A person who wants a seat. The caller must lock their Person row before the Event row, to avoid deadlocks. `rsvpId`
 * is the id for a new RSVP. `mode` is ignored without separate seats. `askedAt` is when they submitted the RSVP form.
 * `approved` is set if an organizer adds them.
 */
export type Guest = {
  personId: string
  email: string
  rsvpId: string
  askedAt?: Date
  approved?: true
} & OwnSeatChoices

type Admitted = { rsvpId: string; status: SeatStatus; isNew: boolean }

/**
 * Why the guest gets a seat, for their email: they are a series `regular`, or an organizer `added` them. `later` delays
 * that email until the event's invitation goes out.
 */
type SeatReason = { regular?: true; later?: true; added?: true }

/** Gives a guest a seat or a place on the waitlist. Idempotent. The caller must lock the Person and Event rows. */
export async function seatOrWaitlistGuest(
  tx: Tx,
  seats: LockedSeats,
  guest: Guest,
  reason: SeatReason = {},
): Promise<Result<Admitted>> {
  const done = await seatOrWaitlistGuests(tx, seats, [guest], reason)
  return done.ok ? ok(done.value[0] as Admitted) : done
}

/** Seats or waitlists several different people, in order. If one is refused, the caller must roll back. */
export async function seatOrWaitlistGuests<G extends Guest>(
  tx: Tx,
  { event, plan: before, now, queueEnd }: LockedSeats,
  guests: readonly G[],
  reason: SeatReason = {},
): Promise<Result<(G & Admitted)[]>> {
  if (guests.length === 0) return ok([])
  const open = checkEventAcceptsRsvps(before, now)
  if (!open.ok) return open

  const personIds = guests.map(({ personId }) => personId)
  const rsvps = await findRsvps(tx, event.id, personIds)

  const admitted: (G & Admitted)[] = []
  const rows: NewRsvp[] = []
  const mails: UnlimitedMail[] = []
  let plan = before
  let asksApproval = false

  for (const [index, guest] of guests.entries()) {
    const { personId, email, timeZone = null } = guest
    const known = rsvps.find((rsvp) => rsvp.personId === personId)

    // A blank field keeps the guest's earlier answer, because the form for a new RSVP doesn't show that answer.
    const answers = checkRsvpAnswers(questionsOf(event), guest, (known?.answers ?? []) as Answer[], 'keeps')
    if (!answers.ok) return answers

    if (known && known.status !== 'cancelled') {
      await saveAnswersAndTimeZone(tx, known.id, { answers: answers.value, timeZone, now })
      admitted.push({ ...guest, rsvpId: known.id, status: known.status, isNew: false })
      continue
    }

    const rateLimit = known ? await checkRepeatRsvpRateLimit(tx, email) : ok(null)
    if (!rateLimit.ok) return rateLimit
    const decided = decideSeat({ event, plan, now }, guest, known, reason)
    if (!decided.ok) return decided

    const { status, ...seat } = decided.value
    const id = known?.id ?? guest.rsvpId
    // Space the guests one millisecond apart, so that they keep their order on the waitlist.
    const queuedAt = new Date(queueEnd.getTime() + index)
    if (known) {
      await setRsvpStatus(tx, id, status, { ...seat, queuedAt, named: false })
      await saveAnswersAndTimeZone(tx, id, { answers: answers.value, timeZone, now })
      if (!seat.awaitsApproval) await enqueuePendingRsvpTopics(tx, [known])
    } else
      rows.push({ id, eventId: event.id, personId, status, ...seat, answers: answers.value, timeZone, queuedAt, now })

    if (!reason.later) mails.push(rsvpStatusMail(email, id, status, seat.sequence, reason))
    if (seat.awaitsApproval) asksApproval = true
    else plan = seatPlanWithNewParty(plan, { id, ...partyOf(event, seat), from: null, offeredUntil: null }, status)
    admitted.push({ ...guest, rsvpId: id, status, isNew: !known })
  }

  await createRsvps(tx, rows)
  await enqueueMails(tx, mails)
  if (asksApproval) await scheduleApprovalMail(tx, now)

  return ok(admitted)
}

type Seat = {
  status: SeatStatus
  sequence: number
  mode: SeatMode | null
  plusOnes: number
  awaitsApproval: boolean
  invitationDue: boolean
}

/** Decides the status and seat of someone who has no RSVP, or a canceled one. */
function decideSeat(
  { event, plan, now }: Omit<LockedSeats, 'queueEnd'>,
  guest: Guest,
  known: Rsvp | undefined,
  reason: SeatReason,
): Result<Seat> {
  const { plusOnes = 0, askedAt = now } = guest
  const inTime = checkRsvpDeadline(event, askedAt)
  if (!inTime.ok) return inTime
  const allowed = checkPlusOnes(event, plusOnes)
  if (!allowed.ok) return allowed

  const mode = event.separateSeats ? (guest.mode ?? 'in-person') : null
  const awaitsApproval = event.approves && !guest.approved
  const status = awaitsApproval ? 'waitlisted' : decideSeatStatus(plan, partyOf(event, { mode, plusOnes }), now)

  const last = known?.sequence ?? -1
  const sequence = status === 'going' && !reason.later ? nextCalendarSequence(last, event.sequence) : last

  return ok({ status, sequence, mode, plusOnes, awaitsApproval, invitationDue: reason.later ?? false })
}

const partyOf = (event: LockedSeats['event'], { mode, plusOnes }: Pick<Seat, 'mode' | 'plusOnes'>) => ({
  pool: seatPoolOf(event, mode),
  size: 1 + plusOnes,
})

async function saveAnswersAndTimeZone(
  tx: Tx,
  id: string,
  { answers, timeZone, now }: { answers: readonly Answer[]; timeZone: string | null; now: Date },
): Promise<void> {
  if (answers.length > 0) await saveAnswers(tx, id, answers, now)
  if (timeZone) await saveGuestTimeZone(tx, id, timeZone)
}

/** Limits how often someone may RSVP again after canceling, by counting the last hour's cancellation emails. */
export async function checkRepeatRsvpRateLimit(tx: Tx, email: string): Promise<Result<null>> {
  return checkMayRsvpAgain(await countMailsInLastHour(tx, 'rsvp-cancelled', email))
}

export function rsvpStatusMail(
  to: string,
  rsvpId: string,
  status: SeatStatus,
  sequence: number,
  reason: SeatReason = {},
): UnlimitedMail {
  return status === 'going'
    ? { kind: 'rsvp-confirmed', to, payload: { rsvpId, sequence, ...reason } }
    : { kind: 'rsvp-waitlisted', to, payload: { rsvpId, ...reason } }
}

import { checkEventAcceptsRsvps, nextCalendarSequenceIfInvited } from '#domains/events/rules'
import type { SeatMode } from '#domains/events/schema'
import type { UnlimitedMail } from '#domains/mail/outbox'
import { enqueueMails } from '#domains/mail/outbox'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import type { Tx } from '#lib/db/client'
import type { Event, Rsvp } from '#lib/db/generated/client'
import { enqueueJob } from '#lib/jobs/queue'
import { enqueuePendingRsvpTopics } from './pending-topics.ts'
import { computeWaitlistPromotions, selectPartiesToSeat, type WaitingParty } from './rules.ts'
import { seatOfferDeadlineOf } from './rules-offer-deadline.ts'
import type { Seats } from './store.ts'
import { lockSeats } from './store.ts'
import { markRsvpsApproved, seatInOtherMode } from './store-rsvp-updates.ts'
import { endUnacceptedSeatOffers, offerSeats, readRsvpsWithEmail, seatWaitlistedRsvps } from './store-rsvps.ts'

export type LockedSeats = Seats

/** A callback that queues emails. A change to several events collects them instead, to send each person only one. */
export type QueueMails = (mails: readonly UnlimitedMail[]) => Promise<void>

/**
 * Gives free seats to the first waitlisted parties that fit, and emails them. A guest who switches mode gives up their
 * old seat. `freedSeatPolicyOf` says when seats are only offered, or left free. Locks the event.
 * @param asking - the RSVPs of guests who are claiming a free or offered seat
 * @param options.approved - the RSVPs that an organizer just approved, so that the emails can say so
 */
export async function fillFreeSeatsFromWaitlist(
  tx: Tx,
  eventId: string,
  asking: readonly string[] = [],
  {
    approved = [],
    post = (mails) => enqueueMails(tx, mails),
  }: { approved?: readonly string[]; post?: QueueMails } = {},
): Promise<void> {
  const seats = await lockSeats(tx, eventId)
  // Stop if the event is over or canceled. Otherwise an open seat offer would make the job below repeat forever.
  if (!seats || !checkEventAcceptsRsvps(seats.plan, seats.now).ok) return
  const { event, plan, now } = seats
  const { seated, offered, expired } = computeWaitlistPromotions(plan, now, asking)
  if (expired.length > 0) await expireSeatOffers(tx, idsOf(expired), now, post)
  if (seated.length > 0) await seatGuestsAndNotify(tx, event, idsOf(seated), { approved }, post)
  const deadline = seatOfferDeadlineOf(event, now)
  if (offered.length > 0) await sendSeatOffers(tx, idsOf(offered), deadline, post)
  const ended = [...seated, ...expired]
  const others = plan.queue.flatMap((one) => (one.offeredUntil && !ended.includes(one) ? [one.offeredUntil] : []))
  const [next] = [...others, ...(offered.length > 0 ? [deadline] : [])].toSorted((one, other) => +one - +other)
  // Schedule the job `reconcile-seats` to check the waitlist again when the next seat offer expires.
  if (next) await enqueueJob(tx, 'reconcile-seats', { eventId }, { key: `seats:${eventId}`, runAt: next })
}

/**
 * Approves all pending RSVPs, or only those of `personIds`. Free seats go to these guests in RSVP order, directly: even
 * on the last day, they need not accept an offer first. Guests who get no seat are emailed that they are on the
 * waitlist. The caller must lock the Event row.
 */
export async function approveRsvps(
  tx: Tx,
  eventId: string,
  personIds?: readonly string[],
  post: QueueMails = (mails) => enqueueMails(tx, mails),
): Promise<void> {
  const approved = await markRsvpsApproved(tx, eventId, personIds)
  const seats = approved.length > 0 ? await lockSeats(tx, eventId) : null
  if (!seats || !checkEventAcceptsRsvps(seats.plan, seats.now).ok) return
  const { queue } = seats.plan
  const isNew = ({ id }: WaitingParty) => approved.includes(id)
  const others = { ...seats.plan, queue: queue.filter((one) => !isNew(one)) }
  await fillFreeSeatsFromWaitlist(tx, eventId, idsOf(selectPartiesToSeat(others, queue.filter(isNew), seats.now)), {
    approved,
    post,
  })
  const rsvps = await readRsvpsWithEmail(tx, approved)
  await enqueuePendingRsvpTopics(tx, rsvps)
  const waiting = rsvps.filter(({ status, offeredUntil }) => status === 'waitlisted' && offeredUntil === null)
  await post(waiting.map(({ id, person }) => ({ kind: 'rsvp-waitlisted', to: person.email, payload: { rsvpId: id } })))
}

/** Gives a waitlisted guest a free seat of the other kind, and emails them. The caller must lock the Event row. */
export async function seatWhileWaiting(
  tx: Tx,
  { seats, rsvp, email }: { seats: LockedSeats; rsvp: Rsvp; email: string },
  mode: SeatMode,
): Promise<void> {
  const sequence = nextCalendarSequenceIfInvited(rsvp, seats.event.sequence)

  await seatInOtherMode(tx, rsvp.id, mode, sequence)
  await enqueuePendingRsvpTopics(tx, [rsvp])
  await enqueueMails(tx, [{ kind: 'rsvp-seated', to: email, payload: { rsvpId: rsvp.id, sequence, stillWaits: true } }])
}

/** Seats the waiting party that an organizer chose, whatever the limit. The caller must lock the Event row. */
export async function seatChosenParty(
  tx: Tx,
  actor: Actor,
  event: Event,
  { id, personId }: Pick<Rsvp, 'id' | 'personId'>,
): Promise<void> {
  await seatGuestsAndNotify(tx, event, [id], { given: true }, (mails) => enqueueMails(tx, mails))
  // A party that switched has freed seats of the other kind.
  await fillFreeSeatsFromWaitlist(tx, event.id)
  await recordAuditEntry(tx, actor, {
    act: 'guest-seated',
    subject: 'event',
    subjectId: event.id,
    detail: { personId },
  })
}

const idsOf = (waiting: readonly WaitingParty[]) => waiting.map(({ id }) => id)

async function seatGuestsAndNotify(
  tx: Tx,
  event: Event,
  ids: readonly string[],
  { approved = [], given }: { approved?: readonly string[]; given?: true },
  post: QueueMails,
): Promise<void> {
  const next = (await readRsvpsWithEmail(tx, ids)).map((rsvp) => ({
    ...rsvp,
    sequence: nextCalendarSequenceIfInvited(rsvp, event.sequence),
  }))
  await seatWaitlistedRsvps(tx, next)
  await enqueuePendingRsvpTopics(tx, next)
  await post(
    next.map(({ id, sequence, person, status }) => ({
      kind: 'rsvp-seated',
      to: person.email,
      payload: {
        rsvpId: id,
        sequence,
        ...(status === 'going' && { switched: true as const }),
        ...(approved.includes(id) && { approved: true as const }),
        ...(given && { given }),
      },
    })),
  )
}

/** Holds seats for people on the waitlist, and emails them the deadline. */
export async function sendSeatOffers(tx: Tx, ids: readonly string[], until: Date, post: QueueMails): Promise<void> {
  await offerSeats(tx, ids, until)
  await post(
    (await readRsvpsWithEmail(tx, ids)).map(({ id, person }) => ({
      kind: 'seat-offered',
      to: person.email,
      payload: { rsvpId: id, until: until.toISOString() },
    })),
  )
}

/**
 * Ends expired seat offers: the guests leave the waitlist and get an email. Guests who only waited to switch between in
 * person and online keep their seat, and get no email.
 */
async function expireSeatOffers(tx: Tx, ids: readonly string[], now: Date, post: QueueMails): Promise<void> {
  const waiting = (await readRsvpsWithEmail(tx, ids)).filter(({ status }) => status === 'waitlisted')
  await endUnacceptedSeatOffers(tx, ids, now)
  await post(
    waiting.map(({ id, person }) => ({
      kind: 'rsvp-cancelled',
      to: person.email,
      payload: { rsvpId: id, sequence: null, expired: true },
    })),
  )
}

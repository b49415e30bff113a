import { noSuchSeries } from '#domains/events/rules'
import { seatOrWaitlistGuest } from '#domains/events/seats-and-waitlist/commands-seat-or-waitlist'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { findRsvp } from '#domains/events/store'
import { enqueueMail } from '#domains/mail/outbox'
import { lockPerson } from '#domains/people/person/store'
import type { Member } from '#lib/auth/actor'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { ok, type Result } from '#lib/result'
import * as store from './store.ts'

export type Proof = 'sign-in' | 'link'

/** Confirming an RSVP starts a session too, and that link may have been forwarded. */
export async function readProofOf(tx: Tx, member: Member): Promise<Proof> {
  const session = await tx.session.findUnique({ where: { id: member.sessionId } })
  return session?.bySignIn ? 'sign-in' : 'link'
}

/**
 * Makes a person a regular of a series, also of one that they had stopped. Idempotent. The caller must lock the person.
 * @param proof - a link may have been forwarded, so its owner gets an email with Undo
 */
export async function makeRegular(
  tx: Tx,
  seriesId: string,
  person: { id: string; email: string },
  proof: Proof,
): Promise<Result<null>> {
  if (!(await store.isSeriesPublic(tx, seriesId))) return noSuchSeries()

  await tx.stoppedSeries.deleteMany({ where: { seriesId, email: person.email } })
  await addRegularAndSeats(tx, seriesId, person, proof)
  return ok(null)
}

/**
 * Undoes the end of being a regular. Unlike `makeRegular`, it leaves the dates that they canceled, and needs no published
 * date, which a series may lack during a break. The caller must lock the person.
 */
export async function restoreRegular(
  tx: Tx,
  seriesId: string,
  person: { id: string; email: string },
  proof: Proof,
): Promise<void> {
  await addRegularAndSeats(tx, seriesId, person, proof)
  await store.keepCanceledDates(tx, seriesId, person.id)
}

async function addRegularAndSeats(
  tx: Tx,
  seriesId: string,
  { id: personId, email: to }: { id: string; email: string },
  proof: Proof,
): Promise<void> {
  const now = await readDatabaseTime(tx)
  if (!(await store.addRegular(tx, seriesId, personId, now))) return

  for (const eventId of await store.listUpcomingEventIds(tx, seriesId, now)) await enqueueSeatRegulars(tx, eventId)
  if (proof === 'link')
    await enqueueMail(tx, {
      kind: 'series-booked',
      to,
      payload: { seriesId, personId, bookedAt: now.toISOString() },
      limit: 'series',
      late: true,
    })
}

/**
 * Enqueues a job that gives the series' regulars seats at an event. Seating them now could deadlock: this transaction
 * already locks the event, and people must be locked first (rule 1 in docs/architecture.md).
 */
export async function enqueueSeatRegulars(tx: Tx, eventId: string): Promise<void> {
  await enqueueJob(tx, 'seat-regulars', { eventId }, { key: `regulars:${eventId}` })
}

/**
 * The job `seat-regulars`: seats or waitlists each regular who needs an RSVP. It commits after each person, so it can
 * resume if interrupted. Their emails wait for the event's invitation, unless it is the series' next one.
 */
export async function seatRegulars(eventId: string): Promise<void> {
  for (const personId of await store.listRegularsToSeat(db(), eventId)) await seatRegular(eventId, personId)
}

async function seatRegular(eventId: string, personId: string): Promise<void> {
  await transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    const seats = person?.removedAt === null ? await lockSeats(tx, eventId) : null
    const seriesId = seats?.event.seriesId
    if (!person || !seats || !seriesId || seats.now >= seats.event.startsAt) return
    if ((await store.listRegularsToSeat(tx, eventId, personId)).length === 0) return

    const [next] = await store.listUpcomingEventIds(tx, seriesId, seats.now)
    // Someone who had canceled hears at once, since their last email says that they have no seat.
    const hadCanceled = (await findRsvp(tx, eventId, personId)) !== null
    const why = next === eventId || hadCanceled ? ({ regular: true } as const) : ({ later: true } as const)
    // A refusal needs no handling here: it only means that the event no longer takes RSVPs.
    const done = await seatOrWaitlistGuest(tx, seats, { personId, email: person.email, rsvpId: newId() }, why)
    if (!done.ok) return

    const id = done.value.rsvpId
    await store.copyTimeZoneFromLatestRsvp(tx, id)
    // Undoing a booking gives back the RSVPs since then, so one that had been canceled counts as made now.
    if (hadCanceled) await tx.rsvp.update({ where: { id }, data: { createdAt: seats.now } })
  })
}

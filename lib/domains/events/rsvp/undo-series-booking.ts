import { seriesName } from '#domains/events/recurrence/rules-titles'
import { isRegular, removeRegular } from '#domains/events/regulars/store'
import { invalidLinkError } from '#domains/events/rules'
import { isPublishedEvent } from '#domains/events/rules-status'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { findRsvp } from '#domains/events/store'
import { mayJoin } from '#domains/people/person/membership'
import { findPerson, lockPerson } from '#domains/people/person/store'
import { getSite } from '#domains/site/queries'
import { checkToken, makeToken, readToken, type TokenScope } from '#lib/auth/token'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { isId } from '#lib/ids'
import { ok, type Result } from '#lib/result'
import { formatEventTime } from '#lib/time/date-format'
import { dayMs } from '#lib/time/lengths'
import { cancelLockedRsvp } from './commands.ts'
import { deleteLockedRsvp } from './commands-delete.ts'

// The Undo of “Save me a seat every time”, for when someone else pressed it on a forwarded link.

const linkLifetimeMs = 90 * dayMs

/** Who booked which series, and when. */
type Booking = { seriesId: string; personId: string; email: string; bookedAt: Date }

const tokenScopeOf = ({ seriesId, email, bookedAt }: Booking): TokenScope => ({
  purpose: 'undo-series',
  subject: `${seriesId} ${email} ${+bookedAt}`,
  generation: 0,
})

/** The token holds the booking, so it also finds the seats of someone who has since stopped being a regular. */
export function undoSeriesToken(booking: Booking): string {
  const { seriesId, personId, bookedAt } = booking
  return `${seriesId}.${(+bookedAt).toString(36)}.${makeToken(personId, new Date(+bookedAt + linkLifetimeMs), tokenScopeOf(booking))}`
}

async function findBookingByToken(tx: Tx, text: string): Promise<Booking | null> {
  const [seriesId = '', time = '', ...rest] = text.split('.')
  const token = readToken(rest.join('.'))
  const person = token && (await findPerson(tx, token.id))
  if (!person || !isId(seriesId) || !(await mayJoin(tx, person.email))) return null

  const booking = { seriesId, personId: person.id, email: person.email, bookedAt: new Date(parseInt(time, 36)) }
  return checkToken(token, tokenScopeOf(booking), new Date()) === 'good' ? booking : null
}

/** The series' upcoming events at which the person got an RSVP after booking, soonest first. */
async function listBookedEvents(tx: Tx, { seriesId, personId, bookedAt }: Booking): Promise<Event[]> {
  const booked = { personId, createdAt: { gte: bookedAt }, status: { not: 'cancelled' as const } }
  return tx.event.findMany({
    where: { seriesId, startsAt: { gt: await readDatabaseTime(tx) }, rsvps: { some: booked } },
    orderBy: { startsAt: 'asc' },
  })
}

/** `dates` are those of the RSVPs that Undo cancels. */
type UndoSeriesPage = { name: string; canUndo: boolean; dates: string[] }

/** What the page of an Undo link shows; null if the link no longer works. Changes nothing. */
export async function getUndoSeriesPageData(text: string): Promise<UndoSeriesPage | null> {
  const booking = await findBookingByToken(db(), text)
  const series = booking && (await db().series.findUnique({ where: { id: booking.seriesId } }))
  if (!series) return null

  const { hourCycle } = await getSite()
  const dates = (await listBookedEvents(db(), booking))
    .filter(isPublishedEvent)
    .map((event) => formatEventTime({ ...event, hasTime: event.startTime !== null }, hourCycle))
  const canUndo = dates.length > 0 || (await isRegular(db(), series.id, booking.personId))
  return { name: seriesName(series.title), canUndo, dates }
}

/** Ends being a regular, and gives back the seats since the booking. Earlier RSVPs stay. Idempotent. */
export async function undoSeriesBooking(text: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    const booking = await findBookingByToken(tx, text)
    if (!booking || (await lockPerson(tx, booking.personId))?.email !== booking.email) return invalidLinkError()

    await removeRegular(tx, booking.seriesId, booking.personId)
    // Events are locked in id order (rule 1 in docs/architecture.md).
    const eventIds = (await listBookedEvents(tx, booking)).map(({ id }) => id).sort()
    for (const eventId of eventIds) await giveSeatBack(tx, eventId, booking)
    return ok(null)
  })
}

async function giveSeatBack(tx: Tx, eventId: string, { personId, email }: Booking): Promise<void> {
  const seats = await lockSeats(tx, eventId)
  const rsvp = seats && (await findRsvp(tx, eventId, personId))
  if (!rsvp) return

  // An RSVP whose email is still to come is deleted, because a canceled one would keep them from being invited.
  if (rsvp.invitationDue && rsvp.sequence < 0) await deleteLockedRsvp(tx, rsvp, seats.now)
  else await cancelLockedRsvp(tx, seats, rsvp, email)
}

import { reminderTimes } from '#domains/events/rules-reminders'
import type { RsvpWithEmail } from '#domains/events/seats-and-waitlist/store-rsvps'
import { sqlInterval } from '#domains/events/store'
import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { hasInvitationTimeCome } from './store.ts'

/**
 * SQL: whether the delayed email of RSVP `r` is due. That is a week before event `e`. A regular's first email comes
 * with the subscribers' invitation, if that is earlier.
 */
const isInvitationDue = Prisma.sql`r."invitationDue" AND r."status" <> 'cancelled'
  AND (e."startsAt" <= clock_timestamp() + ${sqlInterval(reminderTimes.week.from)}
       OR r."sequence" < 0 AND ${hasInvitationTimeCome})`

/** The ids of events with guests whose delayed invitation is due. */
export async function listEventsWithDueInvitations(): Promise<string[]> {
  const rows = await db().$queryRaw<{ id: string }[]>`
    SELECT e."id" FROM "Event" e
     WHERE event_is_published_and_upcoming(e, clock_timestamp())
       AND EXISTS (SELECT 1 FROM "Rsvp" r WHERE r."eventId" = e."id" AND ${isInvitationDue})`
  return rows.map(({ id }) => id)
}

/** Clears `invitationDue` on an event's RSVPs that are due, and returns them. The caller must lock the Event row. */
export async function dequeueDueInvitations(tx: Tx, eventId: string): Promise<RsvpWithEmail[]> {
  const due = await tx.$queryRaw<{ id: string }[]>`
    SELECT r."id" FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId" WHERE e."id" = ${eventId}::uuid AND ${isInvitationDue}`
  return tx.rsvp.updateManyAndReturn({
    where: { id: { in: due.map(({ id }) => id) } },
    data: { invitationDue: false },
    include: { person: { select: { email: true } } },
  })
}

import { db } from '#lib/db/client'
import { prepared } from '#lib/db/prepared-statements'
import { type PendingNotesEmails, type Recipients, recipientCountsOf, subscriberOfferOf } from './rules.ts'
import { recipients } from './store.ts'
import { notesAreQueued, waitsUntil } from './store-schedule.ts'

// How many are still to get an event's notes by email, and how many could be added.

export async function readNotesEmailBacklog(eventId: string): Promise<PendingNotesEmails | null> {
  const [found] = await db().$queryRaw<{ isQueued: boolean; waitsUntil: Date | null; isPublished: boolean }[]>`
    SELECT ${notesAreQueued} AS "isQueued", ${waitsUntil} AS "waitsUntil", event_has_published_notes(e."id") AS "isPublished"
      FROM "Event" e WHERE e."id" = ${eventId}::uuid`
  if (!found) return null

  const due = await db().$queryRaw<Recipients[]>`
    SELECT "reasons", count(*)::int AS "count" FROM (
      SELECT array_agg("reason") AS "reasons" FROM ${recipients} WHERE "eventId" = ${eventId}::uuid AND "isDue" GROUP BY "email") people
     GROUP BY "reasons"`

  const { isPublished, ...times } = found
  return { ...times, ...recipientCountsOf(due, isPublished), offer: subscriberOfferOf(due, isPublished) }
}

/** Whether one of the `guests` is still due the event's thank-you. */
export async function hasUnthankedGuests(eventId: string): Promise<boolean> {
  const rows = await db().$queryRaw<unknown[]>`
    ${prepared} SELECT 1 FROM ${recipients} WHERE "eventId" = ${eventId}::uuid AND "isDue" AND "reason" = 'guest' LIMIT 1`
  return rows.length > 0
}

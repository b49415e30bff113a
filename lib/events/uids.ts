import type { Tx } from '#lib/db/client'
import { db } from '#lib/db/client'
import { calendarHost } from './queries-calendar.ts'

/**
 * Stores the calendar UID of every event, so that it stays the same if the site moves to another domain. Runs at each
 * server start, because a database migration does not know the site's host.
 */
export async function storeAllEventUids(): Promise<void> {
  await storeEventUids(db(), calendarHost())
}

/**
 * Stores the calendar UID of one event, or of all events that lack one. It is built from the site’s host, so it equals
 * the UID that calendars already have. Idempotent.
 */
export async function storeEventUids(tx: Tx, host: string, eventId: string | null = null): Promise<void> {
  await tx.$executeRaw`
    UPDATE "Event" SET "uid" = "id"::text || '@' || ${host}
     WHERE "uid" IS NULL AND (${eventId}::uuid IS NULL OR "id" = ${eventId}::uuid)`
}

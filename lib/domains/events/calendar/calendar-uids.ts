import type { Tx } from '#lib/db/client'
import { db } from '#lib/db/client'
import { calendarHost } from './queries.ts'

/**
 * Stores each event's calendar UID, which contains the site's host, so that a later change of domain doesn't alter it.
 * This runs at each server start, not as a migration, because migrations don't know the host.
 */
export async function storeAllEventUids(): Promise<void> {
  await storeEventUids(db(), calendarHost())
}

/** Fills in missing UIDs, of one event or all. Uses the site’s host, to match the UIDs that calendars already have. */
export async function storeEventUids(tx: Tx, host: string, eventId: string | null = null): Promise<void> {
  await tx.$executeRaw`
    UPDATE "Event" SET "uid" = "id"::text || '@' || ${host}
     WHERE "uid" IS NULL AND (${eventId}::uuid IS NULL OR "id" = ${eventId}::uuid)`
}

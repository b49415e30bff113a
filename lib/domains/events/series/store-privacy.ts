import { hasNotesOrDraftSql } from '#domains/events/store-has-notes-sql'
import type { Tx } from '#lib/db/client'
import type { DatePrivacy } from './rules-privacy.ts'

/** The privacy of these events. Topics count even if they still wait in an RSVP, and so do a board's notes. */
export async function listDatePrivacy(tx: Tx, ids: readonly string[]): Promise<DatePrivacy[]> {
  return tx.$queryRaw`
    SELECT e."id", e."seriesPrivacy" AS "given", b."id" IS NOT NULL AS "hasBoard",
           jsonb_build_object('chathamHouse', e."chathamHouse", 'notesHidden', e."notesHidden",
             'admission', coalesce(b."admission", s."admission", 'guests')) AS "privacy",
           EXISTS (SELECT FROM "Topic" WHERE "boardId" = e."id") OR EXISTS (SELECT FROM "Line" WHERE "boardId" = e."id")
             OR EXISTS (SELECT FROM "Rsvp" WHERE "eventId" = e."id" AND "heldTopics" <> '{}')
             OR EXISTS (SELECT FROM "RsvpRequest" WHERE "eventId" = e."id" AND "topic" <> '') AS "hasTopics"
      FROM "Event" e LEFT JOIN "Board" b USING ("id") LEFT JOIN "Site" s ON true
     WHERE e."id" = ANY (${[...ids]}::uuid[])`
}

/**
 * The dates of a series that haven't begun. A canceled, skipped or draft date may be postponed after its day has passed,
 * so it counts unless it has notes.
 */
export async function listLaterDateIds(tx: Tx, seriesId: string, now: Date): Promise<string[]> {
  const dates = await tx.$queryRaw<{ id: string }[]>`
    SELECT e."id" FROM "Event" e
     WHERE e."seriesId" = ${seriesId}::uuid AND e."seriesDate" IS NOT NULL
       AND (e."startsAt" > ${now}
            OR NOT (event_is_published(e) OR ${hasNotesOrDraftSql}))`
  return dates.map(({ id }) => id)
}

/** Locks the boards of those dates, so that no topic arrives while their privacy changes. */
export async function lockBoardsOfLaterDates(tx: Tx, seriesId: string, now: Date): Promise<void> {
  const ids = await listLaterDateIds(tx, seriesId, now)
  await tx.$executeRaw`SELECT FROM "Board" WHERE "id" = ANY (${ids}::uuid[]) ORDER BY "id" FOR NO KEY UPDATE`
}

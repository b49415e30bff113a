import { mayPublishNotes } from '#domains/notes/policy'
import { readEventPrivacySettings } from '#domains/notes/store'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, type Tx } from '#lib/db/client'

// The audit log remembers who should read notes. The notes can't: an import also publishes them, and no one chose that.

/** Where a choice of readers holds, such as "public none" for a public site's events without a series. */
export async function readChoiceScope(tx: Tx, eventId: string): Promise<string> {
  const [{ scope }] = await tx.$queryRaw<[{ scope: string }]>`
    SELECT coalesce((SELECT "access"::text FROM "Site"), 'public') || ' ' || coalesce("seriesId"::text, 'none') AS "scope"
      FROM "Event" WHERE "id" = ${eventId}::uuid`
  return scope
}

/** Records that notes are a draft again. The scope outlasts their event, so that its last choice isn't offered again. */
export async function recordTakingBack(
  tx: Tx,
  actor: Actor | null,
  act: 'notes-withdrawn' | 'notes-unshared',
  eventId: string,
): Promise<void> {
  const detail = { scope: await readChoiceScope(tx, eventId) }
  await recordAuditEntry(tx, actor, { act, subject: 'notes', subjectId: eventId, detail })
}

const choicesByAct: Partial<Record<string, 'publish' | 'share'>> = {
  'notes-published': 'publish',
  'notes-shared': 'share',
}

/**
 * What an organizer last chose in the event's series. Null for notes that were once shared or taken back, under the Chatham
 * House Rule, and if notes of the series were taken back or the site's access has changed since.
 */
export async function getLastChoiceOfReaders(actor: Actor, eventId: string): Promise<'publish' | 'share' | null> {
  if (!mayPublishNotes(actor)) return null

  if ((await db().notes.count({ where: { eventId, heldBack: true } })) > 0) return null

  const [privacy] = await readEventPrivacySettings(db(), [eventId])
  if (privacy?.chathamHouse) return null

  const scope = await readChoiceScope(db(), eventId)
  const [last] = await db().$queryRaw<{ act: string; scope: string | null }[]>`
    SELECT "act", "detail"->>'scope' AS "scope" FROM "AuditEntry"
     WHERE "act" = 'access-changed'
        OR "act" IN ('notes-published', 'notes-shared', 'notes-withdrawn', 'notes-unshared')
       AND ("detail"->>'scope' = ${scope} OR "subjectId" IN (SELECT "id"::text FROM "Event"
             WHERE "seriesId" IS NOT DISTINCT FROM (SELECT "seriesId" FROM "Event" WHERE "id" = ${eventId}::uuid)))
     ORDER BY "at" DESC LIMIT 1`
  return last?.scope === scope ? (choicesByAct[last.act] ?? null) : null
}

import type { Root } from 'hast'
import type { Tx } from '#lib/db/client'
import type { OpenAction } from './schema.ts'

/** Enough for a year of weekly events. */
const maxNotes = 53

/**
 * The notes from the 12 months before `before` that may contain actions, latest first. Trees are large, so `tree` is
 * only loaded for notes that may contain hidden comments.
 */
export async function readRecentNotes(
  tx: Tx,
  before: Date,
  withDrafts: boolean,
): Promise<(OpenAction['event'] & { markdown: string; tree: Root | null })[]> {
  return tx.$queryRaw`
    SELECT e."id", e."slug", e."title", e."date", n."markdown", CASE WHEN n."markdown" ~ '<!--|]: ' THEN n."tree" END AS "tree"
    FROM "Event" e JOIN "Notes" n ON n."eventId" = e."id"
    WHERE e."status" = 'published' AND e."startsAt" < ${before} AND e."startsAt" > ${before}::timestamptz - interval '1 year'
      AND (${withDrafts} OR n."status" = 'published') AND n."markdown" ~* '\\[ \\]|action|to.?do|next steps'
    ORDER BY e."startsAt" DESC, e."id" LIMIT ${maxNotes}`
}

/** Whether the person moderates a published event after this time. That event's board shows the earlier actions. */
export async function moderatesLaterEvent(tx: Tx, personId: string, after: Date): Promise<boolean> {
  const event = { status: 'published', startsAt: { gt: after } } as const
  return (await tx.eventModerator.count({ where: { personId, event } })) > 0
}

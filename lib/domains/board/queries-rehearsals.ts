import type { Id, Phase } from '#domains/board/model/state'
import { hasSomethingToStartOver } from '#domains/board/rules/start-over'
import { meetingOpensAt } from '#domains/events/rules-meeting-time'
import { db } from '#lib/db/client'

export type RehearsedEvent = { slug: string; title: string; startsAt: Date; timeZone: string }

type Row = RehearsedEvent & {
  hasTime: boolean
  now: Date
  phase: Phase
  topics: { spentMs: number }[]
  acts: { kind: string }[]
}

/**
 * The events whose boards have reached the discussion although Join hasn't opened, soonest first. Drafts are among
 * them, so the caller checks who asks.
 * @param onlyId - looks at this event alone
 */
export async function getRehearsedEvents(onlyId: Id | null = null): Promise<RehearsedEvent[]> {
  const rows = await db().$queryRaw<Row[]>`
    SELECT e."slug", e."title", e."startsAt", e."timeZone", e."startTime" IS NOT NULL AS "hasTime", now(), b."phase",
      (SELECT coalesce(json_agg(json_build_object('spentMs', "spentMs")), '[]') FROM "Topic" WHERE "boardId" = b."id") AS topics,
      (SELECT coalesce(json_agg(json_build_object('kind', "kind") ORDER BY "position"), '[]') FROM "BoardAct" WHERE "boardId" = b."id") AS acts
      FROM "Event" e JOIN "Board" b ON b."id" = e."id"
     WHERE e."startsAt" > now() AND NOT event_is_canceled(e) AND e."skippedFrom" IS NULL
       AND (${onlyId}::uuid IS NULL OR e."id" = ${onlyId}::uuid)
     ORDER BY e."startsAt", e."id"`

  return rows
    .filter((row) => row.now < meetingOpensAt(row) && hasSomethingToStartOver(row.phase, row))
    .map(({ slug, title, startsAt, timeZone }) => ({ slug, title, startsAt, timeZone }))
}

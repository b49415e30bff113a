import type { Root } from 'hast'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import { type TakeawayWithTopic, takeawaysWithTopicsOf } from '#lib/notes/topics/view-outline'
import type { PictureView } from '#lib/site/pictures/rules'

// Excerpts of published notes for event pages. Drafts are never included, not even for organizers.

export type Highlights = {
  slug: string
  title: string
  startsAt: Date
  timeZone: string
  takeaways: TakeawayWithTopic[]
}

const maxTakeaways = 3

const published = Prisma.sql`"Notes" n JOIN "Event" e ON e."id" = n."eventId" AND n."status" = 'published' AND event_is_public(e)`

/**
 * Up to three takeaways of the previous event. Null if it has no published notes. There is no fallback to an older event,
 * because the page labels them "last time".
 */
export async function getPreviousEventHighlights(_actor: Actor, eventId: string): Promise<Highlights | null> {
  const [row] = await db().$queryRaw<(Omit<Highlights, 'takeaways'> & { tree: Root })[]>`
    ${prepared} SELECT e."slug", e."title", e."startsAt", e."timeZone", n."tree"
      FROM ${published} WHERE e."id" = (SELECT previous_event_id(${eventId}::uuid))`
  if (!row) return null
  const { tree, ...event } = row
  return { ...event, takeaways: takeawaysWithTopicsOf(tree, maxTakeaways) }
}

/** What the card of a past event shows of its notes: the first photo, the first topic, and the number of topics. */
export type Teaser = { photo: PictureView | null; topic: string | null; topics: number }

/** Teasers by event id. Events without published notes are left out. */
export async function getNotesTeasers(_actor: Actor, events: readonly { id: string }[]): Promise<Map<string, Teaser>> {
  if (events.length === 0) return new Map()
  const rows = await db().$queryRaw<(Teaser & { id: string })[]>`
    SELECT e."id", n."photos" -> 0 AS "photo",
      (SELECT t."title" FROM "NotesTopic" t WHERE t."eventId" = e."id" ORDER BY t."position" LIMIT 1) AS "topic",
      (SELECT count(*)::int FROM "NotesTopic" t WHERE t."eventId" = e."id") AS "topics"
      FROM ${published} WHERE e."id" = ANY(${events.map(({ id }) => id)}::uuid[])`
  return new Map(rows.map(({ id, ...teaser }) => [id, teaser]))
}

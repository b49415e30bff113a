import { hash } from 'node:crypto'
import type { Root } from 'hast'
import { type TakeawayWithTopic, takeawaysWithTopicsOf } from '#domains/notes/topics/view-outline'
import { db } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import { lruCache } from '#lib/lru'

// What an upcoming event shows of the last one's notes. Drafts are never included, not even for organizers.

export type Highlights = {
  slug: string
  title: string
  startsAt: Date
  timeZone: string
  takeaways: readonly TakeawayWithTopic[]
}

const maxTakeaways = 3

const published = Prisma.sql`"Notes" n JOIN "Event" e ON e."id" = n."eventId" AND n."status" = 'published' AND event_is_public(e)`

/**
 * Up to three takeaways of the last event with a discussion. Null if it has no published notes. There is no fallback to an
 * older one, because the page labels them "last time".
 */
export async function getPreviousEventHighlights(eventId: string): Promise<Highlights | null> {
  // The tree comes as text, so that it is parsed only on a cache miss.
  const [row] = await db().$queryRaw<(Omit<Highlights, 'takeaways'> & { treeJson: string })[]>`
    ${prepared} SELECT e."slug", e."title", e."startsAt", e."timeZone", n."tree"::text AS "treeJson"
      FROM ${published} WHERE e."id" = (SELECT previous_event_id(${eventId}::uuid, with_content => true))`
  if (!row) return null

  const { treeJson, ...event } = row
  return { ...event, takeaways: cachedTakeawaysOf(treeJson) }
}

// After an invitation, everyone's page reads the same notes. The key is their content, so an edit shows at once.
const takeawaysCache = lruCache<TakeawayWithTopic[]>(50)

function cachedTakeawaysOf(treeJson: string): readonly TakeawayWithTopic[] {
  return takeawaysCache(hash('sha256', treeJson), () =>
    takeawaysWithTopicsOf(JSON.parse(treeJson) as Root, maxTakeaways),
  )
}

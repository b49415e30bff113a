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
  photo: PictureView | null
  recordingUrl: string | null
}

const maxTakeaways = 3

const published = Prisma.sql`"Notes" n JOIN "Event" e ON e."id" = n."eventId" AND n."status" = 'published' AND event_is_public(e)`

async function readHighlights(eventId: Prisma.Sql): Promise<Highlights | null> {
  const [row] = await db().$queryRaw<(Omit<Highlights, 'takeaways'> & { tree: Root })[]>`
    ${prepared} SELECT e."slug", e."title", e."startsAt", e."timeZone", n."tree", n."recordingUrl", n."photos" -> 0 AS "photo"
      FROM ${published} WHERE e."id" = ${eventId}`
  if (!row) return null
  const { tree, ...event } = row
  return { ...event, takeaways: takeawaysWithTopicsOf(tree, maxTakeaways) }
}

/** Up to three takeaways, the first photo and the recording from an event's notes; null unless the notes are published. */
export async function getHighlights(_actor: Actor, eventId: string): Promise<Highlights | null> {
  return readHighlights(Prisma.sql`${eventId}::uuid`)
}

/**
 * The highlights of the previous event. Null if it has no published notes. There is no fallback to an older event, because
 * the page labels the highlights "last time".
 */
export async function getPreviousEventHighlights(_actor: Actor, eventId: string): Promise<Highlights | null> {
  return readHighlights(Prisma.sql`(SELECT previous_event_id(${eventId}::uuid))`)
}

import type { Root } from 'hast'
import { publicEvents } from '#domains/events/rules-status'
import { db } from '#lib/db/client'

/** Published notes for feeds, latest first. Leaves out the notes of unpublished events. */
export async function listLatestNotes(limit: number): Promise<
  {
    eventId: string
    feedId: string | null
    tree: Root
    publishedAt: Date | null
    updatedAt: Date
    event: { slug: string; title: string }
  }[]
> {
  const rows = await db().notes.findMany({
    where: { status: 'published', event: publicEvents },
    select: {
      eventId: true,
      feedId: true,
      tree: true,
      publishedAt: true,
      updatedAt: true,
      event: { select: { slug: true, title: true } },
    },
    orderBy: [{ publishedAt: { sort: 'desc', nulls: 'last' } }, { event: { startsAt: 'asc' } }, { eventId: 'asc' }],
    take: limit,
  })
  return rows.map((row) => ({ ...row, tree: row.tree as unknown as Root }))
}

export async function listNotesForSitemap(): Promise<{ slug: string; updatedAt: Date }[]> {
  const rows = await db().notes.findMany({
    where: { status: 'published', event: publicEvents },
    select: { updatedAt: true, event: { select: { slug: true } } },
    orderBy: { eventId: 'asc' },
    take: 20_000,
  })
  return rows.map(({ updatedAt, event }) => ({ slug: event.slug, updatedAt }))
}

/** The slugs of the topics in published notes, latest first, for the sitemap. */
export async function listTopicsForSitemap(): Promise<{ eventSlug: string; slug: string }[]> {
  return db().$queryRaw`
    SELECT e."slug" AS "eventSlug", t."slug" FROM "NotesTopic" t JOIN "Event" e ON e."id" = t."eventId"
     WHERE t."day" IS NOT NULL AND t."slug" <> '' ORDER BY t."day" DESC, t."id" LIMIT 20000`
}

import type { Root, RootContent } from 'hast'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { publicEvents } from '#lib/events/rules-status'
import { subjectMatchCriteria } from './rules-same-subject-match.ts'
import type { TopicItem } from './view.ts'

const topicItemColumns = Prisma.sql`t."id", t."slug", t."title", t."day", json_build_object('id', e."id", 'slug', e."slug", 'title', e."title") AS "event"`

type Range = { skip: number; take: number }

export type TopicRow = TopicItem & { subject: string; firstBlock: number; blocks: RootContent[] }

/** A topic of published notes with its blocks, by its id or by a path that it has or had; null if there is none. */
export async function readTopic(tx: Tx, which: { id: string } | { path: string }): Promise<TopicRow | null> {
  const id =
    'id' in which ? Prisma.sql`${which.id}::uuid` : Prisma.sql`(SELECT "id" FROM link_target(name_key(${which.path})))`
  const [row] = await tx.$queryRaw<TopicRow[]>`
    SELECT ${topicItemColumns}, t."subject", t."firstBlock", jsonb_path_query_array(n."tree", '$.children[$first to $last]',
             jsonb_build_object('first', t."firstBlock", 'last', t."lastBlock")) AS "blocks"
      FROM "NotesTopic" t JOIN "Notes" n USING ("eventId") JOIN "Event" e ON e."id" = t."eventId"
     WHERE t."id" = ${id} AND t."day" IS NOT NULL`
  return row ?? null
}

export async function readNotesTree(tx: Tx, eventId: string): Promise<Root> {
  return (await tx.notes.findUniqueOrThrow({ where: { eventId }, select: { tree: true } })).tree as unknown as Root
}

export async function listTopicHeadings(tx: Tx, eventId: string): Promise<{ slug: string; firstBlock: number }[]> {
  return tx.notesTopic.findMany({ where: { eventId }, select: { slug: true, firstBlock: true } })
}

/** The row limit when searching for topics whose titles contain all the word stems of a subject. */
const maxLongerMatches = 300

/** Earlier or later topics on the same subject, nearest in time first. Omits hidden and withdrawn board topics. */
export async function listSameSubjectDiscussions(
  tx: Tx,
  of: TopicRow,
  side: 'earlier' | 'later',
  limit: number,
): Promise<TopicItem[]> {
  if (of.subject === '') return []
  const { stems, parts, longest } = subjectMatchCriteria(of.subject)
  const [beyond, order] =
    side === 'earlier' ? [Prisma.raw('<'), Prisma.raw('DESC')] : [Prisma.raw('>'), Prisma.raw('ASC')]
  const startOf = (id: Prisma.Sql) => Prisma.sql`(SELECT "startsAt" FROM "Event" WHERE "id" = ${id})`
  const [start, ownId] = [startOf(Prisma.sql`"eventId"`), Prisma.sql`${of.event.id}::uuid`]
  const isOnSide = Prisma.sql`"day" IS NOT NULL AND "day" ${beyond}= ${of.day}
    AND ("day" <> ${of.day} OR (${start}, "eventId") ${beyond} (${startOf(ownId)}, ${ownId}))`
  return tx.$queryRaw<TopicItem[]>`
    SELECT ${topicItemColumns} FROM (
      SELECT * FROM (
        SELECT near.* FROM unnest(${parts}::text[]) part, LATERAL (
          SELECT "id", "slug", "title", "day", "eventId" FROM "NotesTopic"
           WHERE "subject" = part AND ${isOnSide} ORDER BY "day" ${order}, ${start} ${order} LIMIT ${limit}) near
        UNION
        (SELECT "id", "slug", "title", "day", "eventId" FROM "NotesTopic"
          WHERE string_to_array("subject", ' ') @> ${stems}::text[] AND ${isOnSide}
            AND cardinality(string_to_array("subject", ' ')) <= ${longest} LIMIT ${maxLongerMatches})
      ) matching ORDER BY "day" ${order}, ${start} ${order}, "id" LIMIT ${limit}
    ) t JOIN "Event" e ON e."id" = t."eventId"
    WHERE t."title" <> ALL (ARRAY(SELECT h."title" FROM "Topic" h WHERE h."boardId" = t."eventId" AND (h."hidden" OR h."takenBack")))
      AND ${of.title} <> ALL (ARRAY(SELECT "title" FROM "Topic" WHERE "boardId" = ${of.event.id}::uuid AND "takenBack"))
    ORDER BY t."day" ${order}, e."startsAt" ${order}, t."id"`
}

/** The topics of published notes: those of the latest event first, in the order of its notes. */
export async function listTopics(tx: Tx, { skip, take }: Range): Promise<TopicItem[]> {
  return tx.$queryRaw<TopicItem[]>`
    SELECT ${topicItemColumns} FROM "Event" e JOIN "NotesTopic" t ON t."eventId" = e."id" WHERE t."day" IS NOT NULL
     ORDER BY e."startsAt" DESC, e."id", t."position" OFFSET ${skip} LIMIT ${take}`
}

const notesColumns = {
  publishedAt: true,
  updatedAt: true,
  event: { select: { id: true, slug: true, title: true, date: true } },
  topics: { select: { id: true, slug: true, title: true }, orderBy: { position: 'asc' } },
} as const satisfies Prisma.NotesSelect

export type NotesRow = Prisma.NotesGetPayload<{ select: typeof notesColumns }>

/** Published notes with their topics, latest event first. */
export async function listPublicNotes(tx: Tx, range: Range): Promise<NotesRow[]> {
  return tx.notes.findMany({
    where: { status: 'published', event: publicEvents },
    select: notesColumns,
    orderBy: [{ event: { startsAt: 'desc' } }, { eventId: 'asc' }],
    ...range,
  })
}

/** Published notes with their text, by a slug that their event has or had; null if there are none. */
export async function readPublicNotes(
  tx: Tx,
  slug: string,
): Promise<(NotesRow & { markdown: string; tree: Root }) | null> {
  const row = await tx.notes.findFirst({
    where: {
      status: 'published',
      event: { ...publicEvents, OR: [{ slug }, { formerSlugs: { some: { slug } } }] },
    },
    select: { ...notesColumns, markdown: true, tree: true },
  })
  return row && { ...row, tree: row.tree as unknown as Root }
}

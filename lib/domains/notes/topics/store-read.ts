import type { Root, RootContent } from 'hast'
import { publicEvents } from '#domains/events/rules-status'
import type { Phrase } from '#domains/notes/text/rules-text-matching'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import type { TopicItem } from './view.ts'

export const topicItemColumns = Prisma.sql`t."id", t."slug", t."title", t."day", json_build_object('id', e."id", 'slug', e."slug", 'title', e."title") AS "event"`

/** The blocks of the topic `t`, from its notes `n`. */
export const topicBlocksColumn = Prisma.sql`jsonb_path_query_array(n."tree", '$.children[$first to $last]',
  jsonb_build_object('first', t."firstBlock", 'last', t."lastBlock")) AS "blocks"`

type Range = { skip: number; take: number }

export type TopicRow = TopicItem & { subject: string; firstBlock: number; blocks: RootContent[] }

/** A topic of published notes with its blocks, by its id or by a path that it has or had; null if there is none. */
export async function readTopic(tx: Tx, which: { id: string } | { path: string }): Promise<TopicRow | null> {
  const id =
    'id' in which ? Prisma.sql`${which.id}::uuid` : Prisma.sql`(SELECT "id" FROM link_target(name_key(${which.path})))`
  const [row] = await tx.$queryRaw<TopicRow[]>`
    SELECT ${topicItemColumns}, t."subject", t."firstBlock", ${topicBlocksColumn}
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

/** The texts that a moderator hid on an event's board. Its notes may still have them. */
export async function readHiddenWords(tx: Tx, eventId: string): Promise<Phrase[]> {
  const [row] = await tx.$queryRaw<{ hidden: Phrase[] }[]>`SELECT search_hidden_phrases(${eventId}::uuid) AS "hidden"`
  return row?.hidden ?? []
}

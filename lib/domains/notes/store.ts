import type { Root } from 'hast'
import type { EventMode } from '#domains/events/schema'
import type { BoardNotes, DraftLine, DraftTopic } from '#domains/notes/text/rules'
import { draftWords } from '#domains/notes/text/rules-headings'
import type { Confidentiality } from '#domains/notes/text/rules-start-and-publish'
import type { Phrase } from '#domains/notes/text/rules-text-matching'
import { areTopicsPublic, syncNotesTopics, topicRowsOf } from '#domains/notes/topics/store'
import type { Tx } from '#lib/db/client'
import type { NotesRequest, Prisma } from '#lib/db/generated/client'
import { asPrismaJson } from '#lib/db/json'
import type { Rendered } from '#lib/markdown/render'
import { parseTakenBackEntry, type TakenBackEntry } from '#lib/text/taken-back-entries'
import {
  filterPhrasesQuotedInNotes,
  type NotesEvent,
  type NotesExtras,
  type NotesStatus,
  type NotesVisibility,
} from './view.ts'

const eventColumns = {
  id: true,
  slug: true,
  title: true,
  status: true,
  mode: true,
  startsAt: true,
  endsAt: true,
  overAt: true,
  timeZone: true,
  startTime: true,
  place: true,
  links: true,
  joinUrl: true,
  moderators: { select: { personId: true } },
  board: { select: { stage: true, _count: { select: { topics: true } } } },
  notes: { omit: { takenBack: true, takenIds: true, withdrawnHashes: true } },
} as const satisfies Prisma.EventSelect

type EventRow = Prisma.EventGetPayload<{ select: typeof eventColumns }>

export type EventWithNotes = {
  event: NotesEvent
  /** Only for guests, so it isn't part of `event`, which pages get. */
  joinUrl: string | null
  moderatorIds: string[]
  board: 'before' | 'running' | 'closed' | null
  boardHasTopics: boolean
  notes: {
    markdown: string
    tree: Root
    status: NotesStatus
    visibility: NotesVisibility
    revision: number
    /** True while the notes are a generated draft that no one has saved. */
    fromBoard: boolean
    updatedAt: Date
    publishedAt: Date | null
    sharedAt: Date | null
    emailsWaitUntil: Date | null
    extras: NotesExtras
  } | null
}

export type SavedNotes = NonNullable<EventWithNotes['notes']>
export type EventWithExistingNotes = EventWithNotes & { notes: SavedNotes }

function toNotes(row: NonNullable<EventRow['notes']>): EventWithNotes['notes'] {
  const { photos, recordingUrl, slidesUrl, came, tree, ...notes } = row
  const extras = { photos: photos as NotesExtras['photos'], recordingUrl, slidesUrl, came }
  return { ...notes, visibility: notes.sharedAt ? 'shared' : notes.status, tree: tree as unknown as Root, extras }
}

function toEventWithNotes(row: EventRow): EventWithNotes {
  const { id, slug, title, status, timeZone, place, links, notes } = row
  return {
    event: {
      id,
      slug,
      title,
      status,
      mode: row.mode as EventMode,
      startsAt: row.startsAt.toISOString(),
      endsAt: row.endsAt.toISOString(),
      overAt: row.overAt.toISOString(),
      timeZone,
      hasTime: row.startTime !== null,
      place,
      links: links as NotesEvent['links'],
    },
    joinUrl: row.joinUrl,
    moderatorIds: row.moderators.map(({ personId }) => personId),
    board: row.board?.stage ?? null,
    boardHasTopics: (row.board?._count.topics ?? 0) > 0,
    notes: notes && toNotes(notes),
  }
}

/** An event with its notes, by its id, its slug or a former slug; null if there is none. */
export async function readEventWithNotes(
  tx: Tx,
  which: { slug: string } | { id: string },
): Promise<EventWithNotes | null> {
  const row = await tx.event.findUnique({ where: which, select: eventColumns })
  if (row) return toEventWithNotes(row)
  if (!('slug' in which)) return null
  const former = await tx.formerSlug.findUnique({ where: which, select: { event: { select: eventColumns } } })
  return former && toEventWithNotes(former.event)
}

/** Locks an event's notes until commit, if it has any. */
export async function lockNotes(tx: Tx, eventId: string): Promise<void> {
  await tx.$queryRaw`SELECT 1 FROM "Notes" WHERE "eventId" = ${eventId}::uuid FOR NO KEY UPDATE`
}

const draftColumns = {
  ...{ id: true, title: true, details: true, spentMs: true, discussedOrder: true, paperVotes: true, mergedInto: true },
  ...{ table: true, dropped: true, takenBack: true, hidden: true },
  lines: {
    where: { hidden: false, removed: false },
    select: { id: true, kind: true, text: true, position: true, ownerId: true, due: true },
  },
  votes: { select: { votes: true } },
} as const satisfies Prisma.TopicSelect

type DraftRow = Prisma.TopicGetPayload<{ select: typeof draftColumns }>

export type ClosedBoard = BoardNotes & { closedAt: Date | null }

/** A board's content for the notes, whether it is open or closed. Merged topics are combined. Null without a board. */
export async function readBoardNotes(tx: Tx, boardId: string): Promise<ClosedBoard | null> {
  const select = { closedAt: true, tableNames: true, event: { select: { chathamHouse: true } } } as const
  const board = await tx.board.findUnique({ where: { id: boardId }, select })
  if (!board) return null
  const rows = await tx.topic.findMany({
    where: { boardId, status: { not: 'removed' } },
    select: draftColumns,
    orderBy: { position: 'asc' },
  })
  const named = board.event.chathamHouse
    ? []
    : (await readParticipantNames(tx, boardId)).filter(({ hidden }) => !hidden)
  const names = new Map(named.map(({ id, name }) => [id, name]))
  const merged = Map.groupBy(rows, ({ mergedInto }) => mergedInto)
  const topics = (merged.get(null) ?? []).flatMap((row) => {
    const topic = toDraftTopic(row, merged.get(row.id) ?? [], names, board.tableNames)
    if (row.hidden && topic.lines.length === 0 && !topic.merged) return []

    // Leave out a dropped or withdrawn topic only if it was never discussed and has no notes. Dropping a topic only
    // stops it from being carried over to later events.
    const isBlank = topic.lines.length === 0 && topic.discussedOrder === null
    return isBlank && (row.dropped || (row.takenBack && !topic.merged)) ? [] : [topic]
  })
  return { topics, closing: await readClosingTakeaways(tx, boardId), closedAt: board.closedAt }
}

/** `name` is the one that the board shows, and empty once they are erased. `names` also has their account's. */
export type ParticipantNames = { id: string; hidden: boolean; name: string; names: string[] }

export async function readParticipantNames(tx: Tx, boardId: string): Promise<ParticipantNames[]> {
  const select = { id: true, hidden: true, name: true, hasBoardName: true, person: { select: { name: true } } } as const
  const rows = await tx.participant.findMany({ where: { boardId }, select })

  return rows.map(({ id, hidden, name, hasBoardName, person }) => ({
    id,
    hidden,
    name: hasBoardName ? name : (person?.name ?? name),
    names: [...new Set([name, person?.name ?? ''])].filter(Boolean),
  }))
}

/** A hidden topic has no words of its own, but keeps the notes below it. */
function toDraftTopic(
  row: DraftRow,
  merged: readonly DraftRow[],
  names: ReadonlyMap<string, string>,
  tableNames: readonly string[],
): DraftTopic {
  const lines = [row, ...merged].flatMap((topic) => topic.lines).toSorted((a, b) => a.position - b.position)
  const shown = merged.filter(({ hidden }) => !hidden)
  return {
    id: row.id,
    title: row.hidden ? draftWords().untitled : row.title,
    ...((row.hidden || row.takenBack) && { hasNoTitle: true }),
    questions: [row, ...merged].flatMap(({ details, hidden }) => (details && !hidden ? details : [])),
    votes: row.votes.reduce((sum, { votes }) => sum + votes, row.paperVotes),
    spentMs: row.spentMs,
    discussedOrder: row.discussedOrder,
    ...(row.table !== null && { table: row.table, tableName: tableNames[row.table - 1] }),
    lines: lines.map(({ id, kind, text, ownerId, due }) => {
      const owner = names.get(ownerId ?? '')
      return { id, kind, text, ...(owner && { owner }), ...(due && { due: due.toISOString().slice(0, 10) }) }
    }),
    ...(shown.length > 0 && { merged: shown.map(({ title }) => title), mergedIds: shown.map(({ id }) => id) }),
  }
}

/** The takeaways of a board's closing round, oldest first, without hidden ones. */
async function readClosingTakeaways(tx: Tx, boardId: string): Promise<DraftLine[]> {
  const where = { boardId, topicId: null, hidden: false, removed: false }
  return tx.line.findMany({ where, select: { id: true, kind: true, text: true }, orderBy: { position: 'asc' } })
}

/** The titles, details, notes and names that a moderator has hidden. A name is spared nowhere. */
export async function readModeratorHiddenTexts(tx: Tx, eventId: string): Promise<Phrase[]> {
  const where = { boardId: eventId, hidden: true }
  const topics = await tx.topic.findMany({ where, select: { title: true, details: true } })
  const lines = await tx.line.findMany({ where, select: { text: true } })
  const texts = [
    ...topics.flatMap(({ title, details }) => [title, ...details.split('\n')]),
    ...lines.map(({ text }) => text),
  ].filter(Boolean)
  const names = (await readParticipantNames(tx, eventId)).flatMap(({ hidden, names }) => (hidden ? names : []))

  return [...(await sparedInShownTexts(tx, eventId, texts)), ...names]
}

async function sparedInShownTexts(tx: Tx, eventId: string, texts: readonly string[]): Promise<Phrase[]> {
  if (texts.length === 0) return []

  const [{ phrases }] = await tx.$queryRaw<[{ phrases: Phrase[] }]>`
    SELECT search_phrases(${eventId}::uuid, ${texts}::text[]) AS "phrases"`
  return phrases
}

export async function readTakenIds(tx: Tx, eventId: string): Promise<Set<string>> {
  const [notes] = await tx.$queryRaw<{ ids: string[] }[]>`
    SELECT notes_taken_ids(n)::text[] AS "ids" FROM "Notes" n WHERE "eventId" = ${eventId}::uuid`
  return new Set(notes?.ids)
}

export async function readTakenBackEntries(tx: Tx, eventId: string): Promise<TakenBackEntry[]> {
  const notes = await tx.notes.findUnique({ where: { eventId }, select: { takenBack: true } })
  return [...new Set(notes?.takenBack)].map(parseTakenBackEntry)
}

/** What authors took back or replaced on the board, and the notes still quote. */
export async function readTakenBackTexts(tx: Tx, eventId: string): Promise<Phrase[]> {
  const texts = (await readTakenBackEntries(tx, eventId)).flatMap(({ text }) => text.split('\n').filter(Boolean))
  return sparedInShownTexts(tx, eventId, texts)
}

/** Once the notes have followed the board, its entries lose their ids, or go if the notes never took them. */
export async function settleTakenBackEntries(
  tx: Tx,
  eventId: string,
  entries: readonly TakenBackEntry[],
  takenIds: ReadonlySet<string>,
): Promise<void> {
  if (entries.length === 0) return

  const takenBack = entries.filter(({ id }) => !id || takenIds.has(id)).flatMap(({ text }) => text.split('\n'))
  await tx.notes.updateMany({ where: { eventId }, data: { takenBack } })
  await deleteUnquotedTakenBackTexts(tx, eventId)
}

/** A settled entry is kept only while saved notes quote it. The caller must hold the lock on the notes. */
async function deleteUnquotedTakenBackTexts(tx: Tx, eventId: string): Promise<void> {
  const where = { eventId, takenBack: { isEmpty: false } }
  const notes = await tx.notes.findFirst({ where, select: { tree: true, takenBack: true, fromBoard: true } })
  if (!notes) return

  const isQuoted = (text: string) => filterPhrasesQuotedInNotes(notes.tree as unknown as Root, [text]).length > 0
  const isKept = (entry: string) => parseTakenBackEntry(entry).id || (!notes.fromBoard && isQuoted(entry))
  await tx.notes.updateMany({ where, data: { takenBack: [...new Set(notes.takenBack)].filter(isKept) } })
}

/**
 * Reads whether each event has the Chatham House Rule or private notes; the events need not exist yet. Without a board,
 * no one knows whether the Rule applied, so it is also assumed to apply if it is the site's default.
 */
export async function readEventPrivacySettings(
  tx: Tx,
  eventIds: readonly string[],
): Promise<(Confidentiality & { id: string })[]> {
  return tx.$queryRaw`
    SELECT given."id", e."joinUrl",
           e."chathamHouse" IS TRUE OR b."id" IS NULL AND EXISTS (SELECT FROM "Site" WHERE "chathamHouse") AS "chathamHouse",
           e."notesHidden" IS TRUE AND EXISTS (SELECT FROM "Line" WHERE "boardId" = e."id") AS "privateNotes"
      FROM unnest(${eventIds}::uuid[]) given("id") LEFT JOIN "Event" e ON e."id" = given."id" LEFT JOIN "Board" b ON b."id" = e."id"`
}

const content = (text: Rendered) => ({ markdown: text.markdown, tree: asPrismaJson(text.tree) })

/** Notes to create. They are a draft if `publishedAt` is null. */
export type NewNotes = { eventId: string; text: Rendered; publishedAt: Date | null; extras?: Partial<NotesExtras> }

/**
 * Creates notes with their topics, and returns the ids of their events. Skips events that already have notes. Uses one
 * statement, so that the triggers on "Notes" see the topics and run once.
 * @param saved - the revision and time to store; omit it for an unedited draft generated from a board
 */
export async function createManyNotes(
  tx: Tx,
  all: readonly NewNotes[],
  saved?: { revision: number; updatedAt: Date },
): Promise<Set<string>> {
  const notes = all.map(({ eventId, text, publishedAt, extras }) => ({
    ...{ eventId, ...content(text), photos: [], ...extras },
    ...{ status: publishedAt ? 'published' : 'draft', publishedAt, fromBoard: !saved, revision: 0, ...saved },
  }))
  const topics = all.flatMap(({ eventId, text }) => topicRowsOf(eventId, text))
  const made = await tx.$queryRaw<{ eventId: string }[]>`
    WITH made AS (
      INSERT INTO "Notes" ("eventId", "markdown", "tree", "photos", "recordingUrl", "slidesUrl", "came", "status", "publishedAt",
        "fromBoard", "revision", "updatedAt", "feedId", "takenIds")
      SELECT "eventId", "markdown", "tree", "photos", "recordingUrl", "slidesUrl", "came", "status", "publishedAt",
        "fromBoard", "revision", coalesce("updatedAt", clock_timestamp()), gen_random_uuid(), '{}'
        FROM jsonb_populate_recordset(NULL::"Notes", ${JSON.stringify(notes)}::jsonb)
      ON CONFLICT DO NOTHING RETURNING "eventId"
    ), topics AS (
      INSERT INTO "NotesTopic" ("eventId", "position", "title", "slug", "text", "firstBlock", "lastBlock")
      SELECT "eventId", "position", "title", "slug", "text", "firstBlock", "lastBlock"
        FROM jsonb_populate_recordset(NULL::"NotesTopic", ${JSON.stringify(topics)}::jsonb) JOIN made USING ("eventId"))
    SELECT "eventId" FROM made`
  const ids = made.map(({ eventId }) => eventId)

  // Names and words come from the topics' rows in search, which were written after the triggers on "Notes" had run.
  if (all.some(({ publishedAt }) => publishedAt))
    await tx.$executeRaw`
      SELECT topic_words_write("eventId"), mentions_by_name(array_agg("id")) FROM "NotesTopic"
       WHERE "eventId" = ANY (${ids}::uuid[]) AND "day" IS NOT NULL GROUP BY "eventId"`
  return new Set(ids)
}

/** Creates notes from a board’s draft. Returns false if there are notes already. */
export async function createNotes(tx: Tx, eventId: string, text: Rendered): Promise<boolean> {
  return (await createManyNotes(tx, [{ eventId, text, publishedAt: null }])).has(eventId)
}

/** Replaces an unedited draft with newly generated text. False if there is no such draft, or its text is the same. */
export async function replaceUntouchedDraft(tx: Tx, eventId: string, text: Rendered, now: Date): Promise<boolean> {
  const filled = await tx.notes.updateMany({
    where: { eventId, status: 'draft', fromBoard: true, markdown: { not: text.markdown } },
    data: { ...content(text), revision: { increment: 1 }, updatedAt: now },
  })
  if (filled.count === 1) await syncNotesTopics(tx, eventId, text)
  return filled.count === 1
}

export async function isUntouchedDraft(tx: Tx, eventId: string): Promise<boolean> {
  return (await tx.notes.count({ where: { eventId, status: 'draft', fromBoard: true } })) > 0
}

/** An update to notes. Fields that are omitted keep their value. */
export type NotesChange = {
  text?: Rendered
  extras?: Partial<NotesExtras>
  /** Setting it ends sharing. */
  status?: NotesStatus
  publishedAt?: Date | null
  sharedAt?: Date
  emailsWaitUntil?: Date
  now: Date
}

/** Saves notes, unless they were changed since `revision`. Returns false if they were. */
export async function updateNotes(tx: Tx, eventId: string, revision: number, change: NotesChange): Promise<boolean> {
  const { text, extras, status, publishedAt, sharedAt, emailsWaitUntil, now } = change
  const werePublic = await areTopicsPublic(tx, eventId)
  const saved = await tx.notes.updateMany({
    where: { eventId, revision },
    data: {
      ...(text && content(text)),
      ...extras,
      ...(status && { status, sharedAt: null }),
      ...(sharedAt && { sharedAt }),
      ...(publishedAt !== undefined && { publishedAt }),
      ...(emailsWaitUntil && { emailsWaitUntil }),
      ...(status === 'draft' && { emailsWaitUntil: null }),
      fromBoard: false,
      revision: { increment: 1 },
      updatedAt: now,
    },
  })
  if (saved.count === 1 && text) {
    await syncNotesTopics(tx, eventId, text, werePublic)
    await deleteUnquotedTakenBackTexts(tx, eventId)
  }
  return saved.count === 1
}

/** Makes notes a private draft, whatever their revision. Returns false if they were neither published nor shared. */
export async function markNotesUnpublished(tx: Tx, eventId: string, now: Date): Promise<boolean> {
  const changed = await tx.$executeRaw`
    UPDATE "Notes" n SET "status" = 'draft', "publishedAt" = NULL, "sharedAt" = NULL, "emailsWaitUntil" = NULL,
           "revision" = "revision" + 1, "updatedAt" = ${now}
     WHERE "eventId" = ${eventId}::uuid AND notes_are_shared_or_published(n)`
  return changed === 1
}

/** Stops sharing notes. Their revision stays, so that an open editor can still save. False if they weren't shared. */
export async function markNotesUnshared(tx: Tx, eventId: string): Promise<boolean> {
  const where = { eventId, sharedAt: { not: null } }
  return (await tx.notes.updateMany({ where, data: { sharedAt: null, emailsWaitUntil: null } })).count === 1
}

export async function wereNotesEmailedBefore(
  tx: Tx,
  to: Pick<NotesRequest, 'eventId' | 'email'>,
  time: Date,
): Promise<boolean> {
  return (await tx.notesRequest.count({ where: { ...to, sentAt: { lt: time } } })) > 0
}

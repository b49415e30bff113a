// Not translated in this file: names of tables.

import { isDeepStrictEqual } from 'node:util'
import type { Root } from 'hast'
import { syncNotesTopics } from '#domains/notes/topics/store'
import { markdownKindOfSiteText } from '#domains/site/view'
import { db, type Tx, transaction } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { renderArticle } from '#lib/markdown/article'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { renderMarkdown } from '#lib/markdown/render'

/**
 * The job `render-texts`, which a migration enqueues when rendering changes. Renders all stored Markdown again, and
 * extracts the topics of notes. A text that exceeds the current limits keeps its old tree. Idempotent.
 */
export async function rerenderAllStoredMarkdown(): Promise<void> {
  for (const table of textTables)
    for (const key of await listRowKeysWithMarkdown(table))
      await transaction((tx) => rerenderStoredText(tx, table, key))
}

async function rerenderStoredText(tx: Tx, of: TextTable, key: string): Promise<void> {
  const stored = await lockText(tx, of, key)
  if (!stored) return
  const markdown = withoutHiddenComments(stored)
  const kind = of.table === 'SiteText' ? markdownKindOfSiteText(key) : 'text'
  const text = of.table === 'Entry' ? renderArticle(markdown) : renderMarkdown(markdown, kind)
  const { tree } = text.ok ? text.value : stored
  if (!isDeepStrictEqual(tree, stored.tree)) await saveRenderedTree(tx, of, key, tree)
  if (of.table === 'Notes') await syncNotesTopics(tx, key, { tree })
}

/** The tables that store Markdown. Messages to guests are rendered first, because some are about to be sent. */
export const textTables = [
  { table: 'GuestMessage', key: 'id', markdown: 'markdown', tree: 'tree' },
  { table: 'SiteText', key: 'key', markdown: 'markdown', tree: 'tree' },
  { table: 'Event', key: 'id', markdown: 'summary', tree: 'summaryTree' },
  { table: 'Notes', key: 'eventId', markdown: 'markdown', tree: 'tree' },
  { table: 'Entry', key: 'id', markdown: 'markdown', tree: 'tree' },
] as const

type TextTable = (typeof textTables)[number]
type StoredText = { markdown: string; tree: Root }

const quoted = (name: string) => Prisma.raw(`"${name}"`)

/** Notes are listed oldest first: a link to a topic then binds to the first event that discussed it. */
async function listRowKeysWithMarkdown({ table, key, markdown }: TextTable): Promise<string[]> {
  const rows = await db().$queryRaw<{ key: string }[]>`
    SELECT ${quoted(key)} AS "key" FROM ${quoted(table)} WHERE ${quoted(markdown)} <> ''
    ${table === 'Notes' ? Prisma.sql`ORDER BY notes_day("eventId")` : Prisma.empty}`
  return rows.map((row) => row.key)
}

/** Reads a text and locks its row until commit. Null if the row was deleted. */
async function lockText(tx: Tx, of: TextTable, key: string): Promise<StoredText | null> {
  const rows = await tx.$queryRaw<StoredText[]>`
    SELECT ${quoted(of.markdown)} AS "markdown", ${quoted(of.tree)} AS "tree" FROM ${quoted(of.table)}
     WHERE ${quoted(of.key)} = ${key} FOR NO KEY UPDATE`
  return rows[0] ?? null
}

/** Replaces a text's tree without changing its revision, so that open forms can still be saved. */
async function saveRenderedTree(tx: Tx, of: TextTable, key: string, tree: Root): Promise<void> {
  await tx.$executeRaw`
    UPDATE ${quoted(of.table)} SET ${quoted(of.tree)} = ${JSON.stringify(tree)}::jsonb WHERE ${quoted(of.key)} = ${key}`
}

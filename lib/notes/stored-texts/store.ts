import type { Root } from 'hast'
import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'

/**
 * The SQL tables and columns that store Markdown with its tree. Messages come first, since some are about to be sent.
 */
export const textTables = [
  { table: 'GuestMessage', key: 'id', markdown: 'markdown', tree: 'tree' },
  { table: 'SiteText', key: 'key', markdown: 'markdown', tree: 'tree' },
  { table: 'Event', key: 'id', markdown: 'summary', tree: 'summaryTree' },
  { table: 'Notes', key: 'eventId', markdown: 'markdown', tree: 'tree' },
  { table: 'Entry', key: 'id', markdown: 'markdown', tree: 'tree' },
] as const

export type TextTable = (typeof textTables)[number]
export type StoredText = { markdown: string; tree: Root }

const quoted = (name: string) => Prisma.raw(`"${name}"`)

/**
 * The keys of the rows that have a text. Notes are sorted by date, so that a link to a topic binds to its earliest
 * discussion.
 */
export async function listTextKeys({ table, key, markdown }: TextTable): Promise<string[]> {
  const rows = await db().$queryRaw<{ key: string }[]>`
    SELECT ${quoted(key)} AS "key" FROM ${quoted(table)} WHERE ${quoted(markdown)} <> ''
    ${table === 'Notes' ? Prisma.sql`ORDER BY notes_day("eventId")` : Prisma.empty}`
  return rows.map((row) => row.key)
}

/** Reads a text and locks its row until commit. Null if the row was deleted. */
export async function lockText(tx: Tx, of: TextTable, key: string): Promise<StoredText | null> {
  const rows = await tx.$queryRaw<StoredText[]>`
    SELECT ${quoted(of.markdown)} AS "markdown", ${quoted(of.tree)} AS "tree" FROM ${quoted(of.table)}
     WHERE ${quoted(of.key)} = ${key} FOR NO KEY UPDATE`
  return rows[0] ?? null
}

/** Replaces a text's tree without changing its revision, so that open forms can still be saved. */
export async function saveTree(tx: Tx, of: TextTable, key: string, tree: Root): Promise<void> {
  await tx.$executeRaw`
    UPDATE ${quoted(of.table)} SET ${quoted(of.tree)} = ${JSON.stringify(tree)}::jsonb WHERE ${quoted(of.key)} = ${key}`
}

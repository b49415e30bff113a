// Not translated in this file: names of tables and columns.

import { isDeepStrictEqual } from 'node:util'
import type { Root } from 'hast'
import { syncNotesTopics } from '#domains/notes/topics/store'
import { withoutPersonalLinks, withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { db, type Tx, transaction } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { notify } from '#lib/realtime/notify-and-listen'
import { minuteMs } from '#lib/time/lengths'

/** `texts` are searched. `rendered` is made from them, so it only changes along. An email keeps a room's link. */
type TextTable = { table: string; texts: string[]; rendered?: string; isEmail?: true }

/** The texts that others read, in the order of locks (rule 1). */
const tables: TextTable[] = [
  { table: 'SiteText', texts: ['markdown'], rendered: 'tree' },
  { table: 'Series', texts: ['summary', 'joinDetails', 'with'] },
  {
    table: 'Event',
    texts: ['summary', 'joinDetails', 'with', 'links', 'cancelReason'],
    rendered: 'summaryTree',
  },
  { table: 'Event', texts: ['inviteNote'], isEmail: true },
  { table: 'Venue', texts: ['directions'] },
  { table: 'Topic', texts: ['title', 'details'] },
  { table: 'Line', texts: ['text'] },
  { table: 'Notes', texts: ['markdown', 'photos', 'recordingUrl', 'slidesUrl', 'takenBack'], rendered: 'tree' },
  { table: 'Entry', texts: ['title', 'description', 'markdown', 'sources', 'ideas'], rendered: 'tree' },
  { table: 'Resource', texts: ['title', 'url', 'line'] },
  { table: 'GuestMessage', texts: ['subject', 'markdown'], rendered: 'tree', isEmail: true },
  { table: 'TextVersion', texts: ['markdown'] },
]

const quoted = (names: readonly string[]) => Prisma.raw(names.map((name) => `"${name}"`).join(', '))

/** A quick test for the end of a token's id, or the start of a room's code. Few other texts have either. */
const mayHaveLinkSql = ({ texts }: TextTable) =>
  Prisma.sql`concat_ws(' ', ${quoted(texts)}) ~* ${String.raw`[0-9a-f]{12}(\\*\.|%(25)?2e)|(/|%2f)(b(/|%2f)|board)\S*(#|%23)`}`

/** Runs at each start, since an older release or a restore may have stored such links. */
export async function mendAllSecretLinks(): Promise<void> {
  await transaction(mendSecretLinks, db(), { timeout: 10 * minuteMs })
}

/** Replaces the personal links and rooms' links in stored texts. Revisions stay, so that open forms can still be saved. Idempotent. */
export async function mendSecretLinks(tx: Tx): Promise<void> {
  for (const one of tables) {
    if (one.table === 'Topic' || one.table === 'Line') await lockAndRenewBoards(tx, one)
    await mendTable(tx, one)
  }
}

/** The new version makes every process read the board again. */
async function lockAndRenewBoards(tx: Tx, of: TextTable): Promise<void> {
  const rows = await tx.$queryRaw<{ boardId: string }[]>`
    SELECT "boardId", ${quoted(of.texts)} FROM ${quoted([of.table])} WHERE ${mayHaveLinkSql(of)} ORDER BY "boardId"`

  for (const row of rows) {
    if (isDeepStrictEqual(await withoutSecretLinks(tx, row), row)) continue

    await tx.board.update({ where: { id: row.boardId }, data: { version: { increment: 1 } } })
    await notify(tx, 'quorum_board', row.boardId)
  }
}

async function mendTable(tx: Tx, of: TextTable): Promise<void> {
  const table = quoted([of.table])
  const columns = quoted([...of.texts, ...(of.rendered ? [of.rendered] : [])])
  const found = await tx.$queryRaw<{ place: string; row: { eventId: string; tree: Root } }[]>`
    SELECT ctid::text AS "place", to_jsonb(t) AS "row" FROM ${table} t WHERE ${mayHaveLinkSql(of)} FOR NO KEY UPDATE`

  for (const { place, row } of found) {
    const mended = await (of.isEmail ? withoutPersonalLinks : withoutSecretLinks)(tx, row)
    if (isDeepStrictEqual(mended, row)) continue

    // The row is locked, so its `ctid` names it, whatever the table's key is.
    await tx.$executeRaw`
      UPDATE ${table} SET (${columns}) = (SELECT ${columns} FROM jsonb_populate_record(NULL::${table}, ${JSON.stringify(mended)}::jsonb))
       WHERE ctid = ${place}::tid`
    if (of.table === 'Notes') await syncNotesTopics(tx, mended.eventId, mended)
  }
}

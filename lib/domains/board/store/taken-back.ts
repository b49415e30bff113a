import { diffMaps } from '#domains/board/model/immutable-maps'
import type { Board, Id, Line } from '#domains/board/model/state'
import { withdrawnTextHashOf } from '#lib/auth/withdrawn-text-hash'
import type { Tx } from '#lib/db/client'
import { hasWordsOf, isQuotedIn, wholeItemKeyOf } from '#lib/text/find-in-markdown'
import { rewrittenLineEntryOf } from '#lib/text/taken-back-entries'
import type { CommandLogEntry } from './write.ts'

// The board forgets the words that an author removes or rewrites, so it first tells the event's notes.

const maxHashes = 1000

/** Not those that go when a person is erased, or when a board starts over. */
function linesRemovedByAuthors(before: Board, entries: readonly CommandLogEntry[]): Line[] {
  return entries
    .filter(({ type }) => type === 'remove-line' || type === 'remove-takeaway')
    .flatMap(({ events }) => events)
    .flatMap((event) => (event.type === 'line-removed' ? (before.lines.get(event.lineId) ?? []) : []))
}

/** Each as it was before. */
function rewrittenLines(before: Board, after: Board): Line[] {
  return diffMaps(before.lines, after.lines).put.flatMap(([id, { text }]) => {
    const old = before.lines.get(id)
    return old && old.text !== text ? old : []
  })
}

/**
 * The notes get the words of the lines that they have taken, and a rewritten line becomes new to them. Of all lines they
 * get a hash, since an open editor or an old version may still bring the words in.
 */
export async function saveTakenBackTexts(
  tx: Tx,
  boardId: Id,
  { before, after }: { before: Board; after: Board },
  entries: readonly CommandLogEntry[],
): Promise<void> {
  const removed = linesRemovedByAuthors(before, entries)
  const rewritten = rewrittenLines(before, after)
  if (removed.length + rewritten.length === 0) return

  const [notes] = await tx.$queryRaw<{ markdown: string; takenIds: Id[]; hashes: string[] }[]>`
    SELECT "markdown", notes_taken_ids(n)::text[] AS "takenIds", "withdrawnHashes" AS "hashes"
      FROM "Notes" n WHERE "eventId" = ${boardId}::uuid FOR NO KEY UPDATE`
  if (!notes) return

  const boardTexts = [...before.topics.values(), ...before.lines.values()].map((one) =>
    'text' in one ? one.text : one.title,
  )
  const isTaken = ({ id }: Line) => notes.takenIds.includes(id)
  const quoted = rewritten.filter((line) => isTaken(line) && isQuotedIn(notes.markdown, line.text, boardTexts))
  const words = [
    ...removed.filter(isTaken).map(({ text }) => text),
    ...quoted.map(({ id, text }) => rewrittenLineEntryOf(id, text)),
  ]

  const replaced = rewritten.filter(({ id, text }) => !hasWordsOf(after.lines.get(id)?.text ?? '', text))
  const hashes = [...removed, ...replaced].map(({ text }) => withdrawnTextHashOf(boardId, wholeItemKeyOf(text)))

  const data = {
    takenBack: { push: words },
    takenIds: notes.takenIds.filter((id) => !quoted.some((line) => line.id === id)),
    withdrawnHashes: [...new Set([...notes.hashes, ...hashes])].slice(-maxHashes),
  }
  await tx.notes.update({ where: { eventId: boardId }, data, select: { eventId: true } })
}

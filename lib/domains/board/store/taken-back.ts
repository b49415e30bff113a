import type { TakenLineIds } from '#domains/board/decide/edits'
import { diffMaps } from '#domains/board/model/immutable-maps'
import type { Board, Id } from '#domains/board/model/state'
import type { Tx } from '#lib/db/client'
import { takenBackEntryOf } from '#lib/text/taken-back-entries'

// The board forgets the words that an author removes, rewrites or has erased, so it first hands them to the event's notes.

function forgottenEntriesOf(before: Board, after: Board): string[] {
  const lines = diffMaps(before.lines, after.lines)
  const ofLines = [...lines.gone, ...lines.put.map(([id]) => id)].flatMap((id) => {
    const old = before.lines.get(id)
    return old && old.text !== after.lines.get(id)?.text ? takenBackEntryOf(id, old.text) : []
  })

  const ofTopics = diffMaps(before.topics, after.topics).put.flatMap(([id, { takenBack }]) => {
    const old = before.topics.get(id)
    return old && takenBack && !old.takenBack ? takenBackEntryOf(id, `${old.title}\n${old.details}`) : []
  })
  return [...ofLines, ...ofTopics]
}

export async function saveTakenBackTexts(tx: Tx, boardId: Id, before: Board, after: Board): Promise<void> {
  const entries = forgottenEntriesOf(before, after)
  if (entries.length === 0) return

  await tx.$executeRaw`
    UPDATE "Notes" SET "takenBack" = "takenBack" || ${entries}::text[] WHERE "eventId" = ${boardId}::uuid`
}

export async function readTakenLineIds(tx: Tx, boardId: Id): Promise<TakenLineIds> {
  const [notes] = await tx.$queryRaw<{ ids: Id[]; hasReaders: boolean }[]>`
    SELECT notes_taken_ids(n)::text[] AS "ids", notes_are_shared_or_published(n) AS "hasReaders" FROM "Notes" n
     WHERE "eventId" = ${boardId}::uuid AND (NOT "fromBoard" OR notes_are_shared_or_published(n))`

  return { saved: new Set(notes?.ids), withReaders: new Set(notes?.hasReaders ? notes.ids : []) }
}

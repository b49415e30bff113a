import { diffMaps } from '#domains/board/model/immutable-maps'
import type { Board, Id } from '#domains/board/model/state'
import type { Tx } from '#lib/db/client'
import { isQuotedIn } from '#lib/text/find-in-markdown'
import { rewrittenLineEntryOf } from '#lib/text/taken-back-entries'
import type { CommandLogEntry } from './write.ts'

/** Tells the event's notes, if there are any, which takeaways their authors removed with these commands. */
export async function saveTakenBackTexts(
  tx: Tx,
  boardId: Id,
  before: Board,
  entries: readonly CommandLogEntry[],
): Promise<void> {
  const texts = entries
    .filter(({ type }) => type === 'remove-line' || type === 'remove-takeaway')
    .flatMap(({ events }) => events)
    .map((event) => (event.type === 'line-removed' ? before.lines.get(event.lineId) : undefined))
    .flatMap((line) => (line?.kind === 'takeaway' ? line.text : []))
  if (texts.length === 0) return

  await tx.notes.updateMany({ where: { eventId: boardId }, data: { takenBack: { push: texts } } })
}

/** Gives the notes the old words of the rewritten lines that they quote, and makes these lines new to them. */
export async function saveRewrittenLines(tx: Tx, boardId: Id, before: Board, after: Board): Promise<void> {
  const rewritten = diffMaps(before.lines, after.lines).put.flatMap(([id, { text }]) => {
    const old = before.lines.get(id)
    return old && old.text !== text ? old : []
  })
  if (rewritten.length === 0) return

  const [notes] = await tx.$queryRaw<{ markdown: string }[]>`
    SELECT "markdown" FROM "Notes" WHERE "eventId" = ${boardId}::uuid FOR NO KEY UPDATE`
  if (!notes) return

  const boardTexts = [...before.topics.values(), ...before.lines.values()].map((one) =>
    'text' in one ? one.text : one.title,
  )
  for (const { id, text } of rewritten.filter((line) => isQuotedIn(notes.markdown, line.text, boardTexts)))
    await tx.$executeRaw`
      UPDATE "Notes" n SET "takenIds" = array_remove(notes_taken_ids(n), ${id}::uuid),
        "takenBack" = array_append("takenBack", ${rewrittenLineEntryOf(id, text)}::text)
       WHERE "eventId" = ${boardId}::uuid`
}

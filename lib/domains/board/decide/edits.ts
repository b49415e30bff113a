import type { BoardEvent } from '#domains/board/model/board-events'
import type { RefusalCode } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board, Id } from '#domains/board/model/state'
import { editedTextOf } from '#domains/board/rules/after-meeting'

// An edit changes only what it sends.

type CommandOf<Type> = Extract<BoardCommand, { type: Type }>

export function editTopic(board: Board, command: CommandOf<'edit-topic'>, at: number): BoardEvent[] {
  const topic = board.topics.get(command.topicId)
  if (!topic) return []

  const { title, details } = { ...topic, ...editedTextOf(command, topic) }
  return [{ type: 'topic-edited', topicId: topic.id, title, details, at }]
}

/** Only an action has an owner and a due date, so another kind drops them. */
export function editLine(board: Board, command: CommandOf<'edit-line'>, at: number): BoardEvent[] {
  const saved = command.kind === 'action' ? board.lines.get(command.lineId) : undefined
  const { lineId, kind, text, ownerId = saved?.ownerId, due = saved?.due } = command

  return [{ type: 'line-edited', lineId, kind, text, ...(ownerId && { ownerId }), ...(due && { due }), at }]
}

/** The lines that the meeting's notes have taken: once someone has saved those, and once they are shared or published. */
export type TakenLineIds = { saved: ReadonlySet<Id>; withReaders: ReadonlySet<Id> }

/** Refuses an edit that the notes wouldn't follow. A saved draft takes a line's new words, but no other kind, owner or date. */
export function checkNotesFollow(board: Board, event: BoardEvent, taken: TakenLineIds | undefined): RefusalCode | null {
  const line = event.type === 'line-edited' && board.lines.get(event.lineId)
  if (!line || !taken) return null
  if (taken.withReaders.has(line.id) && line.text !== event.text) return 'in-the-notes'

  const { kind, ownerId = null, due = null } = event
  const changesMoreThanWords = kind !== line.kind || ownerId !== line.ownerId || due !== line.due
  return board.stage === 'closed' && taken.saved.has(line.id) && changesMoreThanWords ? 'in-saved-notes' : null
}

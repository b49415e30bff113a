import type { BoardEvent } from '#domains/board/model/board-events'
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

export function rewritesLineIn(ids: ReadonlySet<Id> | undefined, board: Board, event: BoardEvent): boolean {
  return event.type === 'line-edited' && !!ids?.has(event.lineId) && board.lines.get(event.lineId)?.text !== event.text
}

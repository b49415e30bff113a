import type { Id } from '#domains/board/model/state'
import type { BoardView } from '#domains/board/view/view'

export type Move = 'up' | 'down' | 'top' | 'end' | { beside: Id; side: 'before' | 'after' }

export function openTopicIds({ topics }: Pick<BoardView, 'topics'>): Id[] {
  return topics.filter(({ status }) => status === 'open').map(({ id }) => id)
}

function insertionIndexOf(others: readonly Id[], { beside, side }: Exclude<Move, string>): number | null {
  const at = others.indexOf(beside)
  if (at < 0) return null
  return side === 'before' ? at : at + 1
}

/**
 * Returns the command that moves a topic, and its new position (`place`, counted from 1). Null if the topic would not
 * move, or if the topic that it should go beside is gone.
 */
export function moveTopicCommandOf(
  ids: readonly Id[],
  topicId: Id,
  move: Move,
): { command: { type: 'move-topic'; topicId: Id; beforeId: Id | null }; place: number } | null {
  const from = ids.indexOf(topicId)
  const last = ids.length - 1
  const others = ids.filter((id) => id !== topicId)
  const steps = { up: from - 1, down: from + 1, top: 0, end: last }
  const to = typeof move === 'string' ? Math.min(last, Math.max(0, steps[move])) : insertionIndexOf(others, move)
  if (from < 0 || to === null || to === from) return null
  return { command: { type: 'move-topic', topicId, beforeId: others[to] ?? null }, place: to + 1 }
}

import type { Board, Id } from '#domains/board/model/state'
import { singleton } from '#lib/singleton'

type Listener = (boardId: Id, board: Board) => void

const listeners = singleton('board-change-listeners', () => new Set<Listener>()).value

/** Calls `listener` with each board state that this process commits. Returns a function that unsubscribes. */
export function onBoardChange(listener: Listener): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Publishes a committed state within this process. Other processes get a NOTIFY, which takes longer. */
export function publishBoardChange(boardId: Id, board: Board): void {
  for (const listener of listeners) listener(boardId, board)
}

import type { Board, Id } from '#lib/board/model/state'

type Listener = (boardId: Id, board: Board) => void

// Stored on globalThis, because each Next.js bundle has its own copy of this module.
const shared = globalThis as { __quorumBoardChanges?: Set<Listener> }
shared.__quorumBoardChanges ??= new Set()
const listeners = shared.__quorumBoardChanges

/** Calls `listener` with each board state that this process commits. Returns a function that unsubscribes. */
export function onBoardChange(listener: Listener): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Publishes a committed state within this process. Other processes get a NOTIFY, which takes longer. */
export function publishBoardChange(boardId: Id, board: Board): void {
  for (const listener of listeners) listener(boardId, board)
}

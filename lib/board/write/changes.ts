import type { Board, Id } from '#lib/board/model/state'

/** Called with each new state of every board. */
type Listener = (boardId: Id, board: Board) => void

// On globalThis, because bundles do not share modules.
const shared = globalThis as { __quorumBoardChanges?: Set<Listener> }
shared.__quorumBoardChanges ??= new Set()
const listeners = shared.__quorumBoardChanges

/** Subscribes to the states that this process commits. Returns a function that unsubscribes. */
export function onBoardChange(listener: Listener): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Publishes a committed state within this process. Other processes get a NOTIFY, which takes longer. */
export function publishBoardChange(boardId: Id, board: Board): void {
  for (const listener of listeners) listener(boardId, board)
}

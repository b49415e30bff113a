import { type BoardStore, createBoardStore } from '#components/board/live/store.ts'
import type { Board } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { noon } from '#tests/unit/board/boards'

/** The store in a person's browser, or in a visitor's. Mo moderates. */
export function storeOf(who: string | null, board: Board): BoardStore {
  const moderator = who === 'mo'
  const kind = who ? 'participant' : 'public'
  const view = viewBoard(board, moderator ? 'moderator' : kind)
  const me = who ? privateViewOfParticipant(board, who, moderator) : null
  return createBoardStore({ view, me, present: 3 }, { member: null, going: false, moderator }, () => noon)
}

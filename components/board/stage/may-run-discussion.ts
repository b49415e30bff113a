import type { BoardState } from '#components/board/live/store.ts'

/** Whether the viewer may run the discussion: start, pause, extend, finish, decide, call on speakers and undo. */
export function mayRunDiscussion({ me, table, runsTable, rests }: BoardState): boolean {
  if (rests) return false

  return me?.moderator === true || (table !== null && table === runsTable)
}

import { undoableActionId } from '#lib/board/evolve/undo'
import type { Board } from '#lib/board/model/state'
import { tableNumberOf, tableNumbers, tableStateOf } from '#lib/board/model/tables'
import type { ViewKind } from '#lib/board/rules/policy'
import type { TableView } from './schemas.ts'
import { viewThumbVote } from './thumb-vote.ts'

export type { TableView } from './schemas.ts'

export function viewTables(board: Board, kind: ViewKind): TableView[] {
  const people = [...board.participants.values()].filter(({ removedAt }) => removedAt === null)
  return tableNumbers(board).map((number) => {
    const { current, speakerId } = tableStateOf(board, number)
    return {
      id: String(number),
      number,
      people: people.filter(({ table }) => table === number).length,
      hands: people.filter((one) => one.handAt !== null && tableNumberOf(one) === number).length,
      current,
      round: viewThumbVote(board, kind, number),
      speakerId,
      undoable: undoableActionId(board, number),
    }
  })
}

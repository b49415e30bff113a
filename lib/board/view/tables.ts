import { undoableAct } from '../evolve/rewind.ts'
import type { Board } from '../model/state.ts'
import { seatOf, tableNumbers, tableOf } from '../model/tables.ts'
import type { ViewKind } from '../rules/policy.ts'
import { viewRound } from './round.ts'
import type { TableView } from './shape.ts'

export type { TableView } from './shape.ts'

/** The tables as one kind of viewer sees them. */
export function viewTables(board: Board, kind: ViewKind): TableView[] {
  const people = [...board.participants.values()].filter(({ removedAt }) => removedAt === null)
  return tableNumbers(board).map((number) => {
    const { current, speakerId } = tableOf(board, number)
    return {
      id: String(number),
      number,
      people: people.filter(({ table }) => table === number).length,
      hands: people.filter((one) => one.handAt !== null && seatOf(one) === number).length,
      current,
      round: viewRound(board, kind, number),
      speakerId,
      undoable: undoableAct(board, number),
    }
  })
}

import type { BoardEvent } from '#domains/board/model/board-events'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board, Id, Instant } from '#domains/board/model/state'
import { takesPartAsOnlooker } from '#domains/board/rules/policy'

/** What someone arrives with: whether they belong to the room, and whether the room's link or the site lets them in. */
export type Arrival = { belongs: boolean; letIn: boolean }

/** Skips those who were let in or have left meanwhile, so that two readers can press at once. */
export function letIn(board: Board, participantIds: readonly Id[], at: Instant): BoardEvent[] {
  return [...new Set(participantIds)].flatMap((participantId) => {
    const known = board.participants.get(participantId)
    return known?.removedAt === null && !known.letIn ? [{ type: 'let-in', participantId, at }] : []
  })
}

/** Whom a command may let in. Its sender's page may still show a name that was turned down. */
export function idsToLetIn({ participants }: Board, command: Extract<BoardCommand, { type: 'let-in' }>): Id[] {
  return command.participantIds.filter((id) => {
    const known = participants.get(id)
    return command.evenIfTurnedDown || known?.letIn || !known?.turnedDown
  })
}

/** Skips those who no longer wait. */
export function turnDown(board: Board, participantIds: readonly Id[], at: Instant): BoardEvent[] {
  return [...new Set(participantIds)].flatMap((participantId) => {
    const known = board.participants.get(participantId)
    return known && takesPartAsOnlooker(board, known) && !known.turnedDown
      ? [{ type: 'turned-down', participantId, at }]
      : []
  })
}

/** Records what a participant has arrived with, unless that is known. */
export function recordArrival(board: Board, participantId: Id, arrival: Arrival, at: Instant): BoardEvent[] {
  const known = board.participants.get(participantId)
  if (known?.removedAt !== null) return []

  const { belongs } = arrival
  const events = arrival.letIn ? letIn(board, [participantId], at) : []
  return known.belonged === belongs ? events : [...events, { type: 'belonging-noted', participantId, belongs, at }]
}

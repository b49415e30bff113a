import { withoutEntry } from '#domains/board/model/immutable-maps'
import type { Board, Id } from '#domains/board/model/state'
import { withoutSpeakerRole, withoutThumb } from './tables.ts'

export const RESET_ON_LEAVING = { handAt: null, moderates: false } as const

export function withoutSpeakerAndDeputy(board: Board, participantId: Id): Board {
  return {
    ...withoutSpeakerRole(board, participantId),
    deputy: board.deputy?.id === participantId ? null : board.deputy,
  }
}

/** Removes a leaving participant's roles, their votes, and their thumb in an open thumb vote. */
export function withoutRolesAndVotes(board: Board, participantId: Id): Board {
  const ballots = withoutEntry(board.ballots, participantId)
  return withoutThumb({ ...withoutSpeakerAndDeputy(board, participantId), ballots }, participantId)
}

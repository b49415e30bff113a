import type { BoardEvent } from '#domains/board/model/board-events'
import type { Board, Id, Instant } from '#domains/board/model/state'
import type { Occasion } from '#domains/board/rules/meeting-time'

/** Records that a participant takes part in the meeting or in an early discussion, unless that is known. */
export function markAttended(board: Board, participantId: Id, occasion: Occasion | null, at: Instant): BoardEvent[] {
  const known = board.participants.get(participantId)
  if (!occasion || known?.removedAt !== null || known.attended || board.stage === 'closed') return []
  if (occasion === 'meeting') return [{ type: 'attended', participantId, at }]
  return known.attendedEarly ? [] : [{ type: 'attended-early', participantId, at }]
}

/**
 * Forgets who was in an early discussion, so that they read nothing of the meeting. Call it with every change once the
 * meeting has opened. A board that stays closed has no later meeting, so its notes stay theirs.
 */
export function clearEarlyAttendance(before: Board, after: Board, at: Instant): BoardEvent[] {
  if (before.stage === 'closed' && after.stage === 'closed') return []

  for (const { attendedEarly } of after.participants.values())
    if (attendedEarly) return [{ type: 'early-attendance-cleared', at }]
  return []
}

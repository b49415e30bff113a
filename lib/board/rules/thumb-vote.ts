import type { Board, Id, Outcome, Round, ThumbValue } from '#lib/board/model/state'
import { runningTopicsOf, tableNumberOf } from '#lib/board/model/tables'

/** How long a moderator can overrule the outcome of a thumb vote, in ms. */
export const OVERRULE_MS = 5_000

export type Tally = Record<ThumbValue, number>

export function headCountForThumbVote(board: Board, timeboxId: Id, room: readonly Id[]): number {
  const table = runningTopicsOf(board).find(({ timebox }) => timebox.id === timeboxId)?.table
  const people = room.map((id) => board.participants.get(id))
  return people.filter((one) => one?.removedAt === null && tableNumberOf(one) === table).length
}

export function thumbCountsOf(round: Pick<Round, 'thumbs'>): Tally {
  const counts = { up: 0, sideways: 0, down: 0 }
  for (const value of round.thumbs.values()) counts[value] += 1
  return counts
}

/**
 * The outcome of a thumb vote. It needs a quorum of more than half of those present; otherwise the moderator decides.
 * Sideways and missing thumbs are neutral, and a tie ends the topic. From the last configured timebox on, one thumb
 * down is enough to end the topic.
 */
export function thumbVoteOutcomeOf(round: Pick<Round, 'thumbs' | 'headCount'>, isLastTimebox: boolean): Outcome {
  const { up, down } = thumbCountsOf(round)
  if (round.thumbs.size * 2 <= round.headCount) return 'undecided'
  if (isLastTimebox) return up > 0 && down === 0 ? 'continue' : 'move-on'
  return up > down ? 'continue' : 'move-on'
}

import type { Board, Id, Outcome, Round, ThumbValue } from '#domains/board/model/state'
import { runningTopicsOf, tableNumberOf } from '#domains/board/model/tables'

/** How long a moderator can overrule the outcome of a thumb vote, in ms. */
export const OVERRULE_MS = 5_000

export type Tally = Record<ThumbValue, number>

/** The people of `room` who count for the thumb vote on this timebox. In a split room, only those who chose its table. */
export function countedIdsForThumbVote(board: Board, timeboxId: Id, room: readonly Id[]): Id[] {
  const table = runningTopicsOf(board).find(({ timebox }) => timebox.id === timeboxId)?.table
  return room.filter((id) => {
    const person = board.participants.get(id)
    return person?.removedAt === null && (board.tableCount === 1 || person.table === table)
  })
}

/**
 * The 5 in “3 of 5 voted”: everyone who has voted, plus the counted people who haven't and are still at the table.
 * A vote that has closed keeps its stored number. So does one without a list of counted people, unless more have voted.
 */
export function headCountOf({ participants, topics }: Board, round: Round): number {
  if (round.closedAt !== null) return round.headCount
  if (round.countedIds.length === 0) return Math.max(round.headCount, round.thumbs.size)
  const table = tableNumberOf(topics.get(round.topicId))
  const missing = round.countedIds.filter((id) => {
    const person = participants.get(id)
    return !round.thumbs.has(id) && person?.removedAt === null && tableNumberOf(person) === table
  })
  return round.thumbs.size + missing.length
}

export function hasEveryoneVoted(board: Board, round: Round): boolean {
  return round.countedIds.length > 0 && round.thumbs.size > 0 && round.thumbs.size === headCountOf(board, round)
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

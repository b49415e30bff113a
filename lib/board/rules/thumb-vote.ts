import type { Board, Id, Instant, Outcome, Round, ThumbValue } from '#lib/board/model/state'
import { runningTopicsOf } from '#lib/board/model/tables'

/** How long a moderator can overrule the outcome of a thumb vote, in ms. */
export const OVERRULE_MS = 5_000

export type Tally = Record<ThumbValue, number>

/** How long a thumb vote stays open after everyone has voted, in ms, so that the last voter can correct a slip. */
const LAST_THUMB_MS = 2_000

/** How many people of `room` may vote on this timebox. In a split room, only those who chose its table. */
export function headCountForThumbVote(board: Board, timeboxId: Id, room: readonly Id[]): number {
  const table = runningTopicsOf(board).find(({ timebox }) => timebox.id === timeboxId)?.table
  const people = room.map((id) => board.participants.get(id))
  return people.filter((one) => one?.removedAt === null && (board.tableCount === 1 || one.table === table)).length
}

/**
 * The vote's new end if everyone has voted with this thumb, else null. People who joined during the vote aren't in its
 * head count, so their thumbs don't stand in for missing ones. A vote without a time limit stays open.
 */
export function earlierEndAfterThumb({ participants }: Board, round: Round, voterId: Id, at: Instant): Instant | null {
  const { thumbs, headCount, openedAt, endsAt } = round
  const voters = [...new Set(thumbs.keys()).add(voterId)]
  const voted = voters.filter((id) => (participants.get(id)?.joinedAt ?? at) <= openedAt).length
  const soon = at + LAST_THUMB_MS
  return headCount > 0 && voted >= headCount && endsAt !== null && soon < endsAt ? soon : null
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

import type { RefusalCode } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import { type Board, findTopic, type Id, type Settings, type TopicStatus, votesSpent } from '#domains/board/model/state'
import type { Situation } from './rule-input-types.ts'
import { checkNotHidden } from './timebox.ts'

/**
 * Refuses new settings or paper votes that conflict with the votes already cast. Only the server can check this, since
 * votes may be hidden from browsers. The refusal reveals that there are votes, but not whose.
 */
export function checkConflictWithVotes(board: Board, command: BoardCommand): RefusalCode | null {
  switch (command.type) {
    case 'change-settings':
      return checkSettingsChange(board, command.settings)
    case 'set-paper-voters':
      return arePaperVotesWithinLimits(board.settings, command.count, paperVotesOf(board))
        ? null
        : 'too-many-paper-votes'
    case 'set-paper-votes': {
      const votes = paperVotesOf(board).set(command.topicId, command.votes)
      return arePaperVotesWithinLimits(board.settings, board.paperVoters, votes) ? null : 'too-many-paper-votes'
    }
    default:
      return null
  }
}

function checkSettingsChange(board: Board, change: Partial<Settings>): RefusalCode | null {
  const next = { ...board.settings, ...change }
  if (votesConflictWithSettings(board, next)) return 'votes-cast'
  for (const id of board.ballots.keys()) if (votesSpent(board, id) > next.votesEach) return 'votes-spent'
  return arePaperVotesWithinLimits(next, board.paperVoters, paperVotesOf(board)) ? null : 'votes-spent'
}

/**
 * The paper votes (entered by a moderator) that count against the vote limit, by topic id. A merged topic's are
 * included in its target topic's, and discussed topics are left out.
 */
export function paperVotesOf({ topics }: Pick<Board, 'topics'>): Map<Id, number> {
  const over = ['removed', 'merged', 'discussed']
  const counted = [...topics.values()].filter(({ status }) => !over.includes(status))
  return new Map(counted.map(({ id, paperVotes }) => [id, paperVotes]))
}

function arePaperVotesWithinLimits(
  settings: Pick<Settings, 'votesEach' | 'stacking'>,
  voters: number,
  votes: ReadonlyMap<Id, number>,
): boolean {
  const all = [...votes.values()].reduce((sum, count) => sum + count, 0)
  const most = settings.stacking ? voters * settings.votesEach : voters
  return all <= voters * settings.votesEach && [...votes.values()].every((count) => count <= most)
}

type VotedTopic = { id: Id; status: TopicStatus; position: number; hidden?: boolean }

/**
 * The votes that a person can use elsewhere because their topics are hidden, as one topic id each. They stay where they
 * are until the person has no others, so restoring a topic has nothing to repair. The first is used first.
 * @param voted - the topic of each of the person's votes
 */
export function reusableVotesOf(voted: readonly (VotedTopic | undefined)[]): Id[] {
  return voted
    .flatMap((topic) => (topic?.hidden && topic.status !== 'discussed' ? topic : []))
    .toSorted((a, b) => a.position - b.position)
    .map(({ id }) => id)
}

export function reusableVotesOnBoard(board: Pick<Board, 'ballots' | 'topics'>, participantId: Id): Id[] {
  const ballot = [...(board.ballots.get(participantId) ?? [])]
  return reusableVotesOf(ballot.flatMap(([topicId, votes]) => Array(votes).fill(findTopic(board, topicId))))
}

/** How many more votes a participant can cast. */
export function votesLeftOf(board: Pick<Board, 'ballots' | 'topics' | 'settings'>, participantId: Id): number {
  return board.settings.votesEach - votesSpent(board, participantId) + reusableVotesOnBoard(board, participantId).length
}

/** The hidden topic that loses a vote if the person casts another. Undefined while they have votes that are on no topic. */
export function topicThatLosesVote(reusable: readonly Id[], votesLeft: number): Id | undefined {
  return votesLeft > reusable.length ? undefined : reusable[0]
}

/** All votes of a participant, including those on discussed topics. */
export function totalVotesCastBy(board: Pick<Board, 'ballots' | 'topics'>, participantId: Id): number {
  let cast = 0
  for (const [topicId, votes] of board.ballots.get(participantId) ?? []) if (findTopic(board, topicId)) cast += votes
  return cast
}

/** The most paper votes that a moderator can still enter for a topic that has none yet. */
export function paperVotesAvailable(board: Pick<Board, 'topics' | 'settings' | 'paperVoters'>): number {
  const { settings, paperVoters } = board
  const given = [...paperVotesOf(board).values()].reduce((sum, votes) => sum + votes, 0)
  const left = Math.max(0, paperVoters * settings.votesEach - given)
  return settings.stacking ? left : Math.min(left, paperVoters)
}

export function checkTopicOpen({ topic }: Situation, topicId: Id): RefusalCode | null {
  const found = topic(topicId)
  if (!found) return 'no-such-topic'
  return found.status === 'open' ? null : 'topic-not-open'
}

export function checkVote(situation: Situation, topicId: Id): RefusalCode | null {
  if (!situation.voting) return 'not-voting'
  if (situation.me?.votesMoved) return 'votes-moved'

  const closed = checkTopicOpen(situation, topicId)
  if (closed) return closed

  if (!situation.selfVotes && situation.topic(topicId)?.mine) return 'own-topic'
  if (!situation.stacking && situation.votesFor(topicId) > 0) return 'already-voted'
  return (situation.me?.votesLeft ?? 0) > 0 ? checkNotHidden(situation.topic(topicId)) : 'no-votes-left'
}

export function checkUnvote(situation: Situation, topicId: Id): RefusalCode | null {
  if (!situation.voting) return 'not-voting'

  const topic = situation.topic(topicId)
  if (!topic) return 'no-such-topic'
  if (topic.status !== 'open' && topic.status !== 'parked') return 'topic-not-open'

  return situation.votesFor(topicId) > 0 ? null : 'no-such-vote'
}

export function checkMerge(situation: Situation, topicId: Id, intoId: Id): RefusalCode | null {
  if (topicId === intoId) return 'same-topic'
  if (situation.topic(topicId)?.others) return 'holds-others'

  const closed = checkTopicOpen(situation, topicId) ?? checkTopicOpen(situation, intoId)
  return closed ?? checkNotHidden(situation.topic(intoId))
}

export function checkUnmerge({ topic }: Situation, topicId: Id): RefusalCode | null {
  const merged = topic(topicId)
  if (!merged) return 'no-such-topic'
  if (!merged.mergedInto) return 'not-merged'

  const into = topic(merged.mergedInto)
  return !into || into.status === 'open' || into.status === 'parked' ? null : 'topic-not-open'
}

export function checkParkTopic({ topic }: Situation, topicId: Id): RefusalCode | null {
  const found = topic(topicId)
  if (!found) return 'no-such-topic'
  return found.status === 'open' || found.status === 'discussing' ? null : 'topic-not-open'
}

export function checkUnparkTopic({ topic }: Situation, topicId: Id): RefusalCode | null {
  const found = topic(topicId)
  if (!found) return 'no-such-topic'
  return found.status === 'parked' ? null : 'not-parked'
}

/**
 * Whether existing votes forbid the new settings. `stacking`, `selfVotes` and `votesNamed` can't change while any topic
 * has votes, or while unmerging a topic would bring votes back.
 */
export function votesConflictWithSettings(
  board: Pick<Board, 'ballots' | 'merged' | 'topics' | 'settings' | 'paperVoters'>,
  next: Settings,
): boolean {
  const { settings, paperVoters } = board
  const rules = ['stacking', 'selfVotes', 'votesNamed'] as const
  if (rules.every((rule) => next[rule] === settings[rule])) return false

  if (!arePaperVotesWithinLimits({ ...settings, stacking: next.stacking }, paperVoters, paperVotesOf(board)))
    return true

  for (const id of board.ballots.keys()) if (totalVotesCastBy(board, id) > 0) return true
  return [...board.merged.values()].some((people) => [...people.values()].some(({ released }) => released > 0))
}

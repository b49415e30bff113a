import type { BoardEvent } from '#domains/board/model/board-events'
import { withEntry, withFields, withoutEntry } from '#domains/board/model/immutable-maps'
import {
  type Ballot,
  type Board,
  type Id,
  isAuthorShown,
  type MergedVotes,
  votesSpent,
} from '#domains/board/model/state'
import { paperVotesAvailable } from '#domains/board/rules/votes'

/**
 * Merges a topic into another. Its votes move to the target topic as far as the voting rules allow, and the rest go
 * back to the voters. `board.merged` records both amounts, so that the topics can be separated again.
 */
export function mergeTopics(
  board: Board,
  { topicId, intoId, paperReleased = 0 }: Omit<Extract<BoardEvent, { type: 'topics-merged' }>, 'type' | 'at'>,
): Board {
  const movedVotes = new Map<Id, MergedVotes>()
  let { ballots } = board
  for (const [participantId, ballot] of board.ballots) {
    const votes = ballot.get(topicId) ?? 0
    if (votes === 0) continue
    const movedCount = Math.min(votes, extraVotesAllowedOnTopic(board, participantId, intoId))
    movedVotes.set(participantId, { moved: movedCount, released: votes - movedCount })
    ballots = withBallot(ballots, participantId, addVotes(addVotes(ballot, topicId, -votes), intoId, movedCount))
  }
  const paperVotes = transferablePaperVotesOf(board, topicId, intoId)
  const gone = { status: 'merged', mergedInto: intoId, rank: null, paperVotes, paperReleased } as const
  const topics = addPaperVotes(withFields(board.topics, topicId, gone), intoId, paperVotes)
  return { ...board, ballots, topics, merged: withEntry(board.merged, topicId, movedVotes) }
}

/**
 * Undoes a merge: transferred votes that are still on the target go back to this topic. With `whole`, votes that the
 * merge refunded are cast again too, if the voter is still on the board and within their vote limit.
 */
export function unmergeTopic(board: Board, topicId: Id, whole: boolean): Board {
  const intoId = board.topics.get(topicId)?.mergedInto ?? ''
  let { ballots } = board
  for (const [participantId, { moved, released }] of board.merged.get(topicId) ?? []) {
    const ballot: Ballot = ballots.get(participantId) ?? new Map()
    const taken = Math.min(moved, ballot.get(intoId) ?? 0)
    const left = { ...board, ballots: withBallot(ballots, participantId, addVotes(ballot, intoId, -taken)) }
    const here = board.participants.get(participantId)?.removedAt === null
    const free = Math.min(
      extraVotesAllowedOnTopic(left, participantId, topicId),
      board.settings.votesEach - votesSpent(left, participantId),
    )
    const back = whole ? Math.max(0, Math.min(taken + (here ? released : 0), free)) : taken
    if (taken + back > 0)
      ballots = withBallot(
        left.ballots,
        participantId,
        addVotes(left.ballots.get(participantId) ?? new Map(), topicId, back),
      )
  }
  const { paperReleased = 0 } = board.topics.get(topicId) ?? {}
  const taken = Math.min(paperVotesOf(board, topicId), paperVotesOf(board, intoId))
  const topics = addPaperVotes(board.topics, intoId, -taken)
  const paperVotes = whole ? Math.min(taken + paperReleased, paperVotesAvailable({ ...board, topics })) : taken
  const back = { status: 'open', mergedInto: null, paperVotes, paperReleased: 0 } as const
  return { ...board, ballots, topics: withFields(topics, topicId, back), merged: withoutEntry(board.merged, topicId) }
}

export function transferablePaperVotesOf(board: Board, topicId: Id, intoId: Id): number {
  const votes = paperVotesOf(board, topicId)
  const room = board.settings.stacking ? votes : board.paperVoters - paperVotesOf(board, intoId)
  return Math.max(0, Math.min(votes, room))
}

export function addVotes(ballot: Ballot, topicId: Id, by: number): Ballot {
  const votes = (ballot.get(topicId) ?? 0) + by
  return votes > 0 ? withEntry(ballot, topicId, votes) : withoutEntry(ballot, topicId)
}

export function withBallot(ballots: Board['ballots'], participantId: Id, ballot: Ballot): Board['ballots'] {
  return ballot.size === 0 ? withoutEntry(ballots, participantId) : withEntry(ballots, participantId, ballot)
}

/** How many more votes this participant may have on a topic. */
function extraVotesAllowedOnTopic(board: Board, participantId: Id, topicId: Id): number {
  const { settings, topics, ballots } = board
  const topic = topics.get(topicId)
  // The ban on voting for one's own topic skips topics that don't show their author, whom a drop in the count would reveal.
  if (!settings.selfVotes && topic?.authorId === participantId && isAuthorShown(board, topic)) return 0
  if (settings.stacking) return Number.POSITIVE_INFINITY
  return ballots.get(participantId)?.has(topicId) ? 0 : 1
}

const paperVotesOf = ({ topics }: Board, topicId: Id) => topics.get(topicId)?.paperVotes ?? 0

function addPaperVotes(topics: Board['topics'], topicId: Id, by: number): Board['topics'] {
  return withFields(topics, topicId, { paperVotes: (topics.get(topicId)?.paperVotes ?? 0) + by })
}

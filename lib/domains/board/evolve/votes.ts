import { withEntry, withFields, withoutEntry } from '#domains/board/model/immutable-maps'
import { type Ballot, type Board, type Id, isAuthorShown, votesAreHidden } from '#domains/board/model/state'
import { countedBallotOf } from '#domains/board/model/topic-order'
import { addVotes, withBallot } from './merge-topics.ts'
import { moveGuestVotesInUndoData } from './participants-in-undo-data.ts'

export type Ballots = Pick<Board, 'ballots' | 'merged'>

export function transferGuestVotesToMember(now: Ballots, before: Ballots, guestId: Id, memberId: Id): Ballots {
  const ballot = before.ballots.get(guestId)
  const merged = [...now.merged].map(([topicId, people]) => {
    const guestVotes = people.get(guestId)
    return [topicId, guestVotes ? withEntry(withoutEntry(people, guestId), memberId, guestVotes) : people] as const
  })

  return { ballots: ballot ? withEntry(now.ballots, memberId, ballot) : now.ballots, merged: new Map(merged) }
}

/** Gives a guest's votes to a member. The guest stays on the board, with all that they wrote. */
export function moveVotes(board: Board, guestId: Id, memberId: Id): Board {
  const { ballots, merged } = transferGuestVotesToMember(board, board, guestId, memberId)
  const moved: Board = {
    ...board,
    ballots: withoutEntry(ballots, guestId),
    merged,
    participants: withFields(board.participants, guestId, { votesMoved: true }),
    acts: moveGuestVotesInUndoData(board.acts, guestId, memberId),
  }

  return { ...moved, ballots: withoutSelfVotes(moved, memberId) }
}

/**
 * Removes a participant's votes for their own topics if the board forbids them. Such votes arise when a guest is merged
 * with a member. They stay on topics that don't show their author, whom a drop in the count would reveal.
 */
export function withoutSelfVotes(board: Board, participantId: Id): Board['ballots'] {
  const ballot = board.ballots.get(participantId)
  if (!ballot || board.settings.selfVotes) return board.ballots

  const own = [...ballot.keys()].filter((id) => {
    const topic = board.topics.get(id)
    return topic?.authorId === participantId && isAuthorShown(board, topic)
  })
  if (own.length === 0) return board.ballots

  const kept = own.reduce<Ballot>((left, id) => withoutEntry(left, id), ballot)
  return withBallot(board.ballots, participantId, kept)
}

export function withVotesAdded(board: Board, participantId: Id, topicId: Id, by: number): Board {
  const ballot = addVotes(board.ballots.get(participantId) ?? new Map(), topicId, by)
  return { ...board, ballots: withBallot(board.ballots, participantId, ballot) }
}

/** Clears all votes, after adding each topic's count to its earlier votes (`interest`). Hidden counts stay hidden. */
export function resetVotes(board: Board): Board {
  const hidden = votesAreHidden(board)
  const counts = new Map<Id, number>()
  for (const voter of board.participants.values())
    for (const [topicId, votes] of countedBallotOf(board, voter) ?? [])
      counts.set(topicId, (counts.get(topicId) ?? 0) + votes)

  const topics = [...board.topics].map(([id, topic]) => {
    // Paper votes of a merged topic already count for the target topic.
    const votes = (counts.get(id) ?? 0) + (topic.mergedInto ? 0 : topic.paperVotes)
    const untouched = votes === 0 && topic.paperVotes === 0 && topic.paperReleased === 0 && topic.rank === null
    if (untouched) return [id, topic] as const

    const interest = topic.interest + votes
    const sealedInterest = (topic.sealedInterest ?? 0) + (hidden ? votes : 0)
    return [id, { ...topic, interest, sealedInterest, paperVotes: 0, paperReleased: 0, rank: null }] as const
  })

  const participants = [...board.participants].map(
    ([id, row]) => [id, row.done ? { ...row, done: false } : row] as const,
  )

  return {
    ...board,
    topics: new Map(topics),
    participants: new Map(participants),
    ballots: new Map(),
    merged: new Map([...board.merged.keys()].map((id) => [id, new Map()])),
  }
}

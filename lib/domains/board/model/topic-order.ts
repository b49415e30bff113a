import type { Ballot, Board, Id, Participant, Topic } from './state.ts'
import { findTopic } from './state.ts'

/** A topic's votes. `all` includes paper votes. `voters` are sorted by when they joined the board. */
export type Votes = { all: number; guests: number; voters: Id[] }

/** A participant's votes, unless they had canceled when voting ended and haven't taken part. */
export function countedBallotOf({ ballots }: Pick<Board, 'ballots'>, voter: Participant): Ballot | undefined {
  const staysAway = voter.hadCanceled && !voter.attended && !voter.attendedEarly
  return staysAway ? undefined : ballots.get(voter.id)
}

/** Counts the votes on each topic, even if they are hidden. The caller must check that the viewer may see them. */
export function countVotes(board: Pick<Board, 'ballots' | 'participants' | 'topics'>): ReadonlyMap<Id, Votes> {
  const counts = new Map<Id, Votes>()
  for (const { id, paperVotes } of board.topics.values())
    if (paperVotes > 0) counts.set(id, { all: paperVotes, guests: 0, voters: [] })
  for (const voter of board.participants.values()) {
    // No `personId` means a guest, unless `removedAt` is set. That check leaves out deleted members, who have no
    // `personId` either, and guests who signed in after the board closed.
    const isGuest = voter.personId === null && voter.removedAt === null
    for (const [topicId, votes] of countedBallotOf(board, voter) ?? []) {
      const count = counts.get(topicId) ?? { all: 0, guests: 0, voters: [] }
      count.all += votes
      if (isGuest) count.guests += votes
      count.voters.push(voter.id)
      counts.set(topicId, count)
    }
  }
  return counts
}

/**
 * Sorts topics as they are shown: open ones, parked ones, then discussed ones in the order of discussion. Among open
 * topics, the moderator's manual order comes first. The rest are sorted by votes once the discussion has begun and
 * votes may be seen, and otherwise by when they were proposed. A tie in votes goes to an author who has not had a topic
 * discussed, and then to a random draw. Under the Chatham House Rule only the draw decides, or the order would show
 * which topics have the same author.
 */
export function sortTopics(
  topics: readonly Topic[],
  board: Pick<Board, 'phase' | 'lot' | 'topics' | 'settings'>,
  votes: ReadonlyMap<Id, Votes> | null,
): Topic[] {
  const byVotes = votes !== null && (board.phase === 'discussing' || board.phase === 'closed')
  const had = byVotes && !board.settings.chathamHouse ? authorsOfDiscussedTopics(board) : new Set<Id>()
  const keys = new Map(topics.map((topic) => [topic.id, sortKeyOf(topic)]))
  function sortKeyOf(topic: Topic): number[] {
    if (topic.discussedOrder !== null) return [2, topic.discussedOrder]
    if (topic.status === 'parked') return [1, topic.position]
    if (topic.rank !== null) return [0, 0, topic.rank]
    if (!byVotes) return [0, 1, topic.position]
    const turn = !topic.anonymous && had.has(topic.authorId) ? 1 : 0
    return [0, 1, -(votes?.get(topic.id)?.all ?? 0), turn, tieBreakerOf(board.lot, topic.id), topic.position]
  }
  return topics.toSorted((a, b) => compareSortKeys(keys.get(a.id) ?? [], keys.get(b.id) ?? []))
}

/** Whether an open topic has votes, including paper votes. */
export function hasVotesOnOpenTopics(board: Board): boolean {
  const votes = countVotes(board)
  return [...board.topics.values()].some(({ id, status }) => status === 'open' && votes.has(id))
}

export function openTopicIdsOf(board: Board): Id[] {
  const open = [...board.topics.values()].filter(({ status }) => status === 'open')
  return sortTopics(open, board, countVotes(board)).map(({ id }) => id)
}

/** The authors who have had a topic discussed. Anonymous topics do not count. */
function authorsOfDiscussedTopics({ topics }: Pick<Board, 'topics'>): ReadonlySet<Id> {
  const authors = new Set<Id>()
  for (const { id, authorId, anonymous, status } of topics.values())
    if (!anonymous && (status === 'discussed' || status === 'discussing') && findTopic({ topics }, id))
      authors.add(authorId)
  return authors
}

/**
 * A pseudo-random number that orders tied topics: the 32-bit FNV-1a hash of the seed `lot` and the topic's id. The seed
 * comes from the discussion's start time, which no one can choose, so crafted ids give no advantage.
 */
function tieBreakerOf(lot: number, topicId: Id): number {
  let hash = 0x811c9dc5
  for (const character of `${lot} ${topicId}`) hash = Math.imul(hash ^ (character.codePointAt(0) ?? 0), 0x01000193)
  // Mixes the high bits in; otherwise the last characters would only affect the low bits.
  hash ^= hash >>> 16
  hash = Math.imul(hash, 0x85ebca6b)
  return (hash ^ (hash >>> 13)) >>> 0
}

function compareSortKeys(a: readonly number[], b: readonly number[]): number {
  for (const [index, one] of a.entries()) {
    const other = b[index] ?? 0
    if (one !== other) return one - other
  }
  return 0
}

export function topicsMergedInto(board: Pick<Board, 'topics'>, topicId: Id): Id[] {
  const merged = [...board.topics.values()].filter((topic) => topic.status === 'merged' && topic.mergedInto === topicId)
  return merged.map(({ id }) => id)
}

/** The first participant, not removed, who offered to introduce this topic or one that was merged into it. */
export function introducerOf(
  { participants }: Pick<Board, 'participants'>,
  topic: Pick<Topic, 'introducerId'>,
  merged: readonly Pick<Topic, 'introducerId'>[],
): Id | null {
  const offers = [topic, ...merged].map(({ introducerId }) => introducerId)
  return offers.find((id) => id !== null && participants.get(id)?.removedAt === null) ?? null
}

export function nextPosition(rows: ReadonlyMap<Id, { position: number }>): number {
  let last = 0
  for (const { position } of rows.values()) if (position > last) last = position
  return last + 1
}

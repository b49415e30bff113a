import {
  authorsAreHidden,
  type Board,
  type Id,
  isHiddenUntilVoting,
  shownTitleOf,
  type Topic,
  votesAreHidden,
} from '#lib/board/model/state'
import { countVotes, introducerOf, sortTopics, type Votes } from '#lib/board/model/topic-order'
import { seesNames, type ViewKind } from '#lib/board/rules/policy'
import { maskIfHidden } from './hidden-texts.ts'
import type { TopicView } from './schemas.ts'
import { secretText } from './secret-topics.ts'

/** The topics as one kind of viewer sees them, in the order in which they are shown. */
export function viewTopics(
  board: Board,
  kind: ViewKind,
  cancelled: boolean,
  queues: ReadonlyMap<Id, number> | null,
): TopicView[] {
  const votes = votesAreHidden(board) ? null : countVotes(board)
  const topics = [...board.topics.values()].filter(({ status }) => status !== 'removed' && status !== 'merged')
  const merged = groupByMergeTarget(board)
  return sortTopics(topics, board, votes).map((topic) =>
    viewTopic(topic, board, { kind, cancelled, votes, merged, queues }),
  )
}

type TopicContext = {
  kind: ViewKind
  cancelled: boolean
  votes: ReadonlyMap<Id, Votes> | null
  merged: ReadonlyMap<Id, Topic[]>
  queues: ReadonlyMap<Id, number> | null
}

function viewTopic(topic: Topic, board: Board, { kind, cancelled, votes, merged, queues }: TopicContext): TopicView {
  const { id, position, spentMs, continued, discussedOrder } = topic
  const moderator = kind === 'moderator'
  const secret = !moderator && isHiddenUntilVoting(board, topic)
  const named = seesNames(board, kind)
  const unnamed = board.settings.chathamHouse || (!moderator && (secret || authorsAreHidden(board)))
  const status = cancelled && topic.status === 'discussing' ? 'open' : topic.status
  const all = { id, ...visibleTitleAndDetailsOf(topic, secret), status, position, spentMs, continued, discussedOrder }
  const shown: TopicView = maskIfHidden(all, topic.hidden, moderator)
  if (topic.anonymous) shown.anonymous = true
  else if (named && !unnamed) shown.authorId = topic.authorId
  const others = merged.get(id) ?? []
  const interest = [topic, ...others].reduce(
    (sum, other) => sum + visibleVoteCountBeforeReset(other, votes !== null),
    0,
  )
  if (interest > 0) shown.interest = interest
  if (topic.rank !== null) shown.placed = true
  if (topic.dropped) shown.dropped = true
  if (topic.table !== null && (status === 'discussing' || status === 'discussed')) shown.table = topic.table
  const queue = queues?.get(id)
  if (queue && status === 'open') shown.queue = queue
  const introducerId = introducerOf(board, topic, others)
  if (introducerId && !named) shown.introduced = true
  else if (introducerId) shown.introducerId = introducerId
  // `own` says that the author carried the topic over. That could identify an unnamed author through the earlier board.
  if (topic.carried) shown.carried = unnamed ? { ...topic.carried, own: false } : topic.carried
  if (others.length > 0)
    shown.merged = others.map((other) =>
      maskIfHidden(
        { id: other.id, ...visibleTitleAndDetailsOf(other, !moderator && isHiddenUntilVoting(board, other)) },
        other.hidden,
        moderator,
      ),
    )
  if (topic.paperVotes > 0 && (votes || moderator)) shown.paperVotes = topic.paperVotes
  if (!votes) return shown
  const count = votes.get(id)
  shown.votes = count?.all ?? 0
  if (moderator) shown.guestVotes = count?.guests ?? 0
  if (board.settings.votesNamed && named) shown.voters = count?.voters ?? []
  return shown
}

function visibleTitleAndDetailsOf(topic: Topic, secret: boolean): Pick<TopicView, 'title' | 'details' | 'secret'> {
  return secret ? { title: secretText(), details: '', secret } : { title: shownTitleOf(topic), details: topic.details }
}

/** How many votes the topic had before the votes were reset. Hidden votes count only if `votesShown` is true. */
function visibleVoteCountBeforeReset({ interest, sealedInterest = 0 }: Topic, votesShown: boolean): number {
  return votesShown ? interest : interest - sealedInterest
}

export function groupByMergeTarget(board: Board): ReadonlyMap<Id, Topic[]> {
  const found = new Map<Id, Topic[]>()
  for (const topic of board.topics.values())
    if (topic.status === 'merged' && topic.mergedInto)
      found.set(topic.mergedInto, [...(found.get(topic.mergedInto) ?? []), topic])
  return found
}

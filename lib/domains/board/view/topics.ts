import {
  authorsAreHidden,
  type Board,
  hasRun,
  type Id,
  isHiddenUntilVoting,
  shownTitleOf,
  type Topic,
  votesAreHidden,
} from '#domains/board/model/state'
import { countVotes, introducerOf, sortTopics, type Votes } from '#domains/board/model/topic-order'
import { wasReached } from '#domains/board/rules/going-back'
import { seesNames, type ViewKind } from '#domains/board/rules/policy'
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

/** Runs for each topic after each change, so the steps add their fields to one object instead of copying it. */
function viewTopic(topic: Topic, board: Board, context: TopicContext): TopicView {
  const { id, position, spentMs, continued, discussedOrder } = topic
  const { kind, cancelled, votes, merged, queues } = context
  const moderator = kind === 'moderator'
  const secret = !moderator && isHiddenUntilVoting(board, topic)
  const named = seesNames(board, kind)
  const unnamed = board.settings.chathamHouse || (!moderator && (secret || authorsAreHidden(board)))
  const others = merged.get(id) ?? []

  const status = cancelled && topic.status === 'discussing' ? 'open' : topic.status
  const all = { id, ...visibleTitleAndDetailsOf(topic, secret), status, position, spentMs, continued, discussedOrder }
  const shown: TopicView = maskIfHidden(all, topic.hidden, moderator)

  if (topic.anonymous) shown.anonymous = true
  else if (named && !unnamed) shown.authorId = topic.authorId

  addInterest(shown, [topic, ...others], votes !== null)
  addPlaceInDiscussion(shown, topic, queues?.get(id))
  if (board.stage === 'closed') addReached(shown, [topic, ...others], board)
  addIntroducer(shown, introducerOf(board, topic, others), named)

  // `own` says that the author carried the topic over. That could identify an unnamed author through the earlier board.
  if (topic.carried) shown.carried = unnamed ? { ...topic.carried, own: false } : topic.carried
  if (others.length > 0) shown.merged = others.map((other) => viewMergedTopic(other, board, moderator))

  addVotes(shown, topic, board, context)
  return shown
}

/** Adds the votes that a topic and those merged into it had before the votes were reset. */
function addInterest(shown: TopicView, topics: readonly Topic[], votesShown: boolean): void {
  const interest = topics.reduce((sum, topic) => sum + visibleVoteCountBeforeReset(topic, votesShown), 0)
  if (interest > 0) shown.interest = interest
}

/** Adds whether a moderator placed the topic, whether it was dropped, and at which table it runs, ran or waits. */
function addPlaceInDiscussion(shown: TopicView, topic: Topic, queue: number | undefined): void {
  const { status } = shown

  if (topic.rank !== null) shown.placed = true
  if (topic.dropped) shown.dropped = true
  if (topic.table !== null && (status === 'discussing' || status === 'discussed')) shown.table = topic.table
  if (queue && status === 'open') shown.queue = queue
}

/** The server decides this, since some viewers can't read the notes. */
function addReached(shown: TopicView, withMerged: readonly Topic[], { lines }: Board): void {
  if (shown.discussedOrder !== null || !hasRun(shown)) return

  const hasVisibleNote = [...lines.values()].some(
    ({ topicId, hidden, removed }) => !hidden && !removed && withMerged.some(({ id }) => id === topicId),
  )
  if (wasReached(shown, hasVisibleNote)) shown.reached = true
}

/** A viewer who sees no names learns only that someone will introduce the topic. */
function addIntroducer(shown: TopicView, introducerId: Id | null | undefined, named: boolean): void {
  if (!introducerId) return

  if (named) shown.introducerId = introducerId
  else shown.introduced = true
}

function viewMergedTopic(topic: Topic, board: Board, moderator: boolean): NonNullable<TopicView['merged']>[number] {
  const secret = !moderator && isHiddenUntilVoting(board, topic)
  return maskIfHidden({ id: topic.id, ...visibleTitleAndDetailsOf(topic, secret) }, topic.hidden, moderator)
}

/** While votes are hidden, only moderators get a count: that of the paper votes, which they entered. */
function addVotes(shown: TopicView, topic: Topic, board: Board, { kind, votes }: TopicContext): void {
  const moderator = kind === 'moderator'
  if (topic.paperVotes > 0 && (votes || moderator)) shown.paperVotes = topic.paperVotes
  if (!votes) return

  const count = votes.get(topic.id)
  shown.votes = count?.all ?? 0
  if (moderator) shown.guestVotes = count?.guests ?? 0
  if (board.settings.votesNamed && seesNames(board, kind)) shown.voters = count?.voters ?? []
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

import type { BoardEvent } from '#domains/board/model/board-events'
import { refuse } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import { type Board, findClosingTakeaway, findTopic, type Id, type Instant } from '#domains/board/model/state'
import { nextPosition } from '#domains/board/model/topic-order'
import { isUndiscussedTopic } from '#domains/board/rules/after-meeting'
import { earlierTopicKey, type Sources } from '#domains/board/rules/carry-over'
import { ok, type Result } from '#lib/result'
import type { SystemCommand } from './people.ts'

/** Adds a participant's takeaway to the closing round, or changes the one that they have. */
export function setTakeaway(
  board: Board,
  { id, text }: { id: Id; text: string },
  authorId: Id,
  at: Instant,
): BoardEvent[] {
  const fields = { kind: 'takeaway', text, at } as const
  const own = findClosingTakeaway(board, authorId)
  if (own) return [{ type: 'line-edited', lineId: own.id, ...fields }]
  return [{ type: 'line-added', lineId: id, topicId: null, authorId, position: nextPosition(board.lines), ...fields }]
}

export function addTopicTakeaway(
  board: Board,
  { id: lineId, topicId, text }: { id: Id; topicId: Id; text: string },
  authorId: Id,
  at: Instant,
): BoardEvent[] {
  const position = nextPosition(board.lines)
  return [{ type: 'line-added', lineId, topicId, authorId, position, kind: 'takeaway', text, at }]
}

export function removeTakeaway(board: Board, authorId: Id, at: Instant): BoardEvent[] {
  const own = findClosingTakeaway(board, authorId)
  return own ? [{ type: 'line-removed', lineId: own.id, at }] : []
}

/** Marks one undiscussed topic, or all if `topicId` is null, as dropped or as carried over to the next meeting. */
export function dropOrCarryOverTopics(board: Board, topicId: Id | null, drop: boolean, at: Instant): BoardEvent[] {
  const type = drop ? 'topic-dropped' : 'topic-carried'
  return [...board.topics.values()]
    .filter(
      (topic) => (topicId === null || topic.id === topicId) && isUndiscussedTopic(topic) && topic.dropped !== drop,
    )
    .map(({ id }): BoardEvent => ({ type, topicId: id, at }))
}

/** Drops an undiscussed topic of a closed board at its author's request. Idempotent. */
export function dropOwnTopic(
  board: Board,
  { topicId, participantId }: Extract<SystemCommand, { type: 'let-go' }>,
  at: Instant,
): Result<BoardEvent[]> {
  const topic = findTopic(board, topicId)
  if (!topic) return refuse('no-such-topic')
  if (topic.authorId !== participantId) return refuse('not-yours')
  if (board.stage !== 'closed') return refuse('not-closed')
  if (!isUndiscussedTopic(topic)) return refuse('did-not-stay')
  return ok(topic.dropped ? [] : [{ type: 'topic-dropped', topicId, at }])
}

/**
 * Copies a topic from an earlier board, with the command's sender as its author. The copy is anonymous only if they
 * carry over their own anonymous topic. The author of an anonymous original is never revealed.
 */
export function decideCarryOverTopic(
  board: Board,
  command: Extract<BoardCommand, { type: 'carry-in' }>,
  by: { id: Id; sources?: Sources },
  at: Instant,
): BoardEvent[] {
  const { id: topicId, fromBoardId, fromTopicId } = command
  const from = { boardId: fromBoardId, topicId: fromTopicId }
  const source = by.sources?.get(earlierTopicKey(from))
  if (!source) return []
  const own = source.personId !== null && source.personId === board.participants.get(by.id)?.personId
  const { title, details } = source
  const fields = { topicId, authorId: by.id, position: nextPosition(board.topics), title, details, at }
  const anonymous = own && source.anonymous
  return [{ type: 'topic-proposed', ...fields, ...(anonymous && { anonymous }), carried: { ...from, own } }]
}

import type { BoardEvent } from '#domains/board/model/board-events'
import { type Board, findTopic, type Id, type Instant, type Topic, takenBackTitle } from '#domains/board/model/state'
import { topicsMergedInto } from '#domains/board/model/topic-order'
import { progressOfBoard } from '#domains/board/rules/going-back'
import { setTextOrNameHidden } from './people.ts'

/**
 * Anonymizes participants. With `deleteTexts`, also deletes their lines (notes, links and so on) and the texts of their
 * topics, including the `copies` that others carried over to this board. Anonymous topics keep their texts, since
 * deleting them would reveal the author.
 */
export function anonymizeParticipants(
  board: Board,
  participantIds: readonly Id[],
  deleteTexts: boolean,
  copies: readonly Id[],
  at: Instant,
): BoardEvent[] {
  const theirs = new Set(participantIds.filter((id) => board.participants.has(id)))
  const left = [...theirs].map((participantId): BoardEvent => ({ type: 'participant-forgotten', participantId, at }))
  if (!deleteTexts) return left
  const topics = [...board.topics.values()].filter(
    ({ id, authorId, anonymous }) => !anonymous && (theirs.has(authorId) || copies.includes(id)),
  )
  const lines = [...board.lines.values()].filter((line) => theirs.has(line.authorId))
  const placeholder = { title: takenBackTitle(), details: '', takenBack: true } as const
  return [
    ...topics.map(({ id: topicId }): BoardEvent => ({ type: 'topic-edited', topicId, ...placeholder, at })),
    ...lines.map(({ id: lineId }): BoardEvent => ({ type: 'line-removed', lineId, at })),
    ...left,
  ]
}

/** Removes a topic and its lines. Topics merged into it become separate again, unless they are in `alsoRemoved`. */
export function removeTopic(
  board: Board,
  topicId: Id,
  withdrawn: boolean,
  at: Instant,
  alsoRemoved: ReadonlySet<Id> = new Set(),
): BoardEvent[] {
  const staying = topicsMergedInto(board, topicId).filter((id) => !alsoRemoved.has(id))
  // Remove the topic first, so that its votes are free to go back to the topics that are separated from it.
  return [
    { type: 'topic-removed', topicId, withdrawn, at },
    ...staying.map((id): BoardEvent => ({ type: 'topic-unmerged', topicId: id, whole: true, at })),
  ]
}

/**
 * Removes a participant and their votes. With `deleteTexts`, their lines (notes, links and so on) and topics go too. A
 * topic that others need is hidden instead. Anonymous topics, and all texts under the Chatham House Rule, stay: removing
 * them would reveal the author.
 */
export function removeParticipant(board: Board, participantId: Id, deleteTexts: boolean, at: Instant): BoardEvent[] {
  const removed: BoardEvent = { type: 'participant-removed', participantId, at }
  if (!deleteTexts || board.settings.chathamHouse) return [removed]

  const topics = [...board.topics.values()].filter(
    ({ id, authorId, anonymous }) => authorId === participantId && !anonymous && findTopic(board, id),
  )
  const needed = topicsNeededByOthers(board, topics, participantId)
  const gone = new Set(topics.map(({ id }) => id).filter((id) => !needed.includes(id)))
  const lines = [...board.lines.values()].filter(
    (line) => line.authorId === participantId && !gone.has(line.topicId ?? ''),
  )

  return [
    ...[...gone].flatMap((topicId) => removeTopic(board, topicId, false, at, gone)),
    ...needed.flatMap((topicId) => setTextOrNameHidden(board, 'topic', topicId, true, at)),
    ...lines.map(({ id: lineId }): BoardEvent => ({ type: 'line-taken', lineId, at })),
    removed,
  ]
}

/** Those of an author's topics that are running or have someone else's note. Merged topics share their notes. */
function topicsNeededByOthers(board: Board, topics: readonly Topic[], authorId: Id): Id[] {
  const othersLines = progressOfBoard(board).lines.filter((line) => line.authorId !== authorId)
  const noted = new Set(othersLines.map(({ topicId }) => topicId))

  return topics
    .filter(({ id, status, mergedInto }) => status === 'discussing' || noted.has(mergedInto ?? id))
    .map(({ id }) => id)
}

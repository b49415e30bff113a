import { rowsOfAuthor } from '#domains/board/model/immutable-maps'
import { type Board, findLine, findTopic, type Id, isHiddenUntilVoting } from '#domains/board/model/state'
import { seesNames, seesNotes, type ViewKind } from '#domains/board/rules/policy'
import { maskIfHidden } from './hidden-texts.ts'
import type { LineView, TakeawayView } from './schemas.ts'
import { secretText } from './secret-topics.ts'

/** Lines of a merged topic appear under the topic that it was merged into. */
export function viewLines(board: Board, kind: ViewKind): LineView[] {
  if (!seesNotes(board, kind)) return []
  const named = seesNames(board, kind)
  const shown: LineView[] = []
  for (const { id, topicId, kind: lineKind, text, authorId, hidden, ownerId, due } of board.lines.values()) {
    const topic = topicId === null ? undefined : findTopic(board, topicId)
    if (!findLine(board, id) || !topic) continue
    const secret = kind !== 'moderator' && isHiddenUntilVoting(board, topic)
    const under = topic.mergedInto ?? topic.id
    const line: LineView = { id, topicId: under, kind: lineKind, text: secret ? secretText() : text }
    if (secret) line.secret = true
    if (named) line.authorId = authorId
    if (ownerId && named) line.ownerId = ownerId
    if (due) line.due = due
    shown.push(maskIfHidden(line, hidden, kind === 'moderator'))
  }
  return shown
}

/** On a closed board, authors who may not read its notes still get their own. Publishing can make those private. */
export function ownWithheldLinesOf(board: Board, authorId: Id, kind: ViewKind): LineView[] {
  if (board.stage !== 'closed' || seesNotes(board, kind)) return []

  return rowsOfAuthor(board.lines, authorId).flatMap(({ id, topicId, kind: lineKind, text, hidden }) => {
    const topic = findTopic(board, topicId ?? '')
    if (!topic || hidden || !findLine(board, id)) return []

    return { id, topicId: topic.mergedInto ?? topic.id, kind: lineKind, text, authorId }
  })
}

/** The takeaways of the closing round, oldest first. Only viewers who may read the notes get them. */
export function viewClosingRound(board: Board, kind: ViewKind): TakeawayView[] {
  if (!seesNotes(board, kind)) return []
  const named = seesNames(board, kind)
  return [...board.lines.values()]
    .filter(({ topicId, removed }) => topicId === null && !removed)
    .map(({ id, text, authorId, hidden }) =>
      maskIfHidden({ id, text, ...(named && { authorId }) }, hidden, kind === 'moderator'),
    )
}

import { rowsOfAuthor } from '#domains/board/model/immutable-maps'
import type { Board, Id, Line, Topic } from '#domains/board/model/state'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import type { OwnHidden } from './schemas.ts'

export const hiddenText = () => t('Hidden by a moderator')
export const hiddenName = () => t('Someone')

type TextField = 'title' | 'details' | 'text' | 'name'
const placeholders = perLanguage(
  () => ({ title: hiddenText(), details: '', text: hiddenText(), name: hiddenName() }) as const,
)

/** Replaces the texts of a hidden item with placeholders. Moderators still get the texts, marked as hidden. */
export function maskIfHidden<T extends object>(item: T, hidden: boolean, moderator: boolean): T & { hidden?: true } {
  if (!hidden) return item
  if (moderator) return { ...item, hidden: true }
  const shown: Record<string, unknown> = { ...item, hidden: true }
  for (const key of Object.keys(placeholders()) as TextField[]) if (key in item) shown[key] = placeholders()[key]
  return shown as T & { hidden: true }
}

/** A participant's own hidden texts, or null if there are none. Leaves out removed topics and their lines. */
export function ownHiddenTextsOf(board: Pick<Board, 'topics' | 'lines'>, participantId: Id): OwnHidden[] | null {
  const hidden: OwnHidden[] = []
  for (const { id, title, details, status } of hiddenRowsOf(board.topics, participantId))
    if (status !== 'removed') hidden.push({ id, title, details })
  for (const { id, text, topicId } of hiddenRowsOf(board.lines, participantId))
    if (board.topics.get(topicId ?? '')?.status !== 'removed') hidden.push({ id, text })
  return hidden.length > 0 ? hidden : null
}

/** A cache key that changes whenever a participant's hidden texts change. It is cheaper to compare than the texts. */
export function hiddenTextsCacheKey(board: Pick<Board, 'topics' | 'lines'>, participantId: Id): string {
  const rows = [...hiddenRowsOf(board.topics, participantId), ...hiddenRowsOf(board.lines, participantId)]
  return rows.map(({ id }) => id).join(' ')
}

function hiddenRowsOf<Row extends Topic | Line>(rows: ReadonlyMap<Id, Row>, authorId: Id): Row[] {
  return rowsOfAuthor(rows, authorId).filter(({ hidden }) => hidden)
}

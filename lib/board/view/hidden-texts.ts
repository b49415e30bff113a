import type { Board, Id, Line, Topic } from '#lib/board/model/state'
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
  const { topics, lines } = groupHiddenItemsByAuthor(board)
  const hidden: OwnHidden[] = []
  for (const { id, title, details, status } of topics.get(participantId) ?? [])
    if (status !== 'removed') hidden.push({ id, title, details })
  for (const { id, text, topicId } of lines.get(participantId) ?? [])
    if (board.topics.get(topicId ?? '')?.status !== 'removed') hidden.push({ id, text })
  return hidden.length > 0 ? hidden : null
}

/** A cache key that changes whenever a participant's hidden texts change. It is cheaper to compare than the texts. */
export function hiddenTextsCacheKey(board: Pick<Board, 'topics' | 'lines'>, participantId: Id): string {
  const { topics, lines } = groupHiddenItemsByAuthor(board)
  const ids = [...(topics.get(participantId) ?? []), ...(lines.get(participantId) ?? [])].map(({ id }) => id)
  return ids.join(' ')
}

type Authored = { id: Id; authorId: Id; hidden: boolean }

// Each author's hidden rows, cached per board state, since they are looked up for every connected client.
const cache = new WeakMap<ReadonlyMap<Id, Authored>, ReadonlyMap<Id, Authored[]>>()

function groupHiddenItemsByAuthor({ topics, lines }: Pick<Board, 'topics' | 'lines'>): {
  topics: ReadonlyMap<Id, Topic[]>
  lines: ReadonlyMap<Id, Line[]>
} {
  return { topics: groupHiddenRowsByAuthor(topics), lines: groupHiddenRowsByAuthor(lines) }
}

function groupHiddenRowsByAuthor<T extends Authored>(rows: ReadonlyMap<Id, T>): ReadonlyMap<Id, T[]> {
  const found = cache.get(rows)
  if (found) return found as ReadonlyMap<Id, T[]>
  const groups = new Map<Id, T[]>()
  for (const row of rows.values()) if (row.hidden) groups.set(row.authorId, [...(groups.get(row.authorId) ?? []), row])
  cache.set(rows, groups)
  return groups
}

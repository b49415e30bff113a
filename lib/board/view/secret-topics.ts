import { type Board, type Id, isHiddenUntilVoting, type Topic } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import type { OwnSecret } from './schemas.ts'

/** The placeholder for texts that only their author and moderators may read until voting starts. */
export const secretText = () => t('Hidden until voting starts')

export function ownSecretTopicsOf(
  board: Pick<Board, 'stage' | 'settings' | 'topics'>,
  authorId: Id,
): OwnSecret[] | null {
  const own = isHiddenUntilVoting(board) ? groupTopicsByAuthor(board.topics).get(authorId) : undefined
  return own?.map(({ id, title, details }) => ({ id, title, details })) ?? null
}

/** A cache key that changes whenever a participant's own secret topics do. */
export function secretTopicsCacheKey(board: Pick<Board, 'stage' | 'settings' | 'topics'>, authorId: Id): string {
  return JSON.stringify(ownSecretTopicsOf(board, authorId))
}

// Each author's topics, cached per board state, since they are looked up for every connected client.
const cache = new WeakMap<Board['topics'], ReadonlyMap<Id, Topic[]>>()

function groupTopicsByAuthor(topics: Board['topics']): ReadonlyMap<Id, Topic[]> {
  const cached = cache.get(topics)
  if (cached) return cached
  // Not `Map.groupBy`: the practice board runs this in browsers, and Safari has it only since 17.4.
  const found = new Map<Id, Topic[]>()
  for (const topic of topics.values())
    if (topic.status !== 'removed' && !topic.carried)
      found.set(topic.authorId, [...(found.get(topic.authorId) ?? []), topic])
  cache.set(topics, found)
  return found
}

import { rowsOfAuthor } from '#domains/board/model/immutable-maps'
import { type Board, type Id, isHiddenUntilVoting } from '#domains/board/model/state'
import { t } from '#lib/translation/t'
import type { OwnSecret } from './schemas.ts'

/** The placeholder for texts that only their author and moderators may read until voting starts. */
export const secretText = () => t('Hidden until voting starts')

export function ownSecretTopicsOf(
  board: Pick<Board, 'stage' | 'settings' | 'topics'>,
  authorId: Id,
): OwnSecret[] | null {
  if (!isHiddenUntilVoting(board)) return null

  const own = rowsOfAuthor(board.topics, authorId).filter(({ status, carried }) => status !== 'removed' && !carried)
  return own.length > 0 ? own.map(({ id, title, details }) => ({ id, title, details })) : null
}

/** A cache key that changes whenever a participant's own secret topics do. */
export function secretTopicsCacheKey(board: Pick<Board, 'stage' | 'settings' | 'topics'>, authorId: Id): string {
  return JSON.stringify(ownSecretTopicsOf(board, authorId))
}

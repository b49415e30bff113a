import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** The board data that decides the link's label. Null until someone has opened the board. */
export type BoardState = {
  stage: 'before' | 'running' | 'closed'
  live: boolean
  proposing: boolean
  voting: boolean
  topics: readonly unknown[]
} | null

/** The label of every link to a board outside Organize. It says what people can do there now. */
export function boardLinkLabel(board: BoardState): string {
  if (board === null) return t('Propose a topic')
  if (board.live) return t('Join the board')
  if (board.stage === 'closed') return t('See the topics')
  if (board.voting && board.topics.length > 0) return t('Vote on topics')
  return board.proposing ? t('Propose a topic') : t('See the topics')
}

type Props = {
  slug: string
  board: BoardState
  variant?: 'secondary'
  wide?: boolean
  /** Replaces the board's own path by one that names the viewer's seat. */
  path?: string
}

/** The link to an event’s board. Use it once per page. */
export function BoardLink({ slug, board, variant, wide = false, path }: Props): ReactNode {
  return (
    <ButtonLink href={path ?? paths.board(slug)} plain={path !== undefined} variant={variant} wide={wide}>
      {boardLinkLabel(board)}
    </ButtonLink>
  )
}

import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import type { EventStatus } from '#domains/events/rules-status'
import { boardNotesSuffix, paths, proposeFragment } from '#lib/paths'
import { t } from '#lib/translation/t'

/** The board data that decides the link's label. Null until someone has opened the board. */
export type BoardState = {
  stage: 'before' | 'running' | 'closed'
  live: boolean
  proposing: boolean
  voting: boolean
  topics: readonly unknown[]
} | null

type BoardAction = 'propose' | 'join' | 'vote' | 'see' | 'read'

const suffixes: Partial<Record<BoardAction, string>> = { propose: proposeFragment, read: boardNotesSuffix }

/** Whether the board stands in for notes that aren't published. `listMeetingRows` asks the same in SQL. */
export function hasNotesOnBoard(event: { hasNotes: boolean; status: EventStatus }, board: BoardState): boolean {
  return !event.hasNotes && event.status !== 'cancelled' && isClosedWithTopics(board)
}

export function isClosedWithTopics(board: BoardState): boolean {
  return board?.stage === 'closed' && board.topics.length > 0
}

function mainActionOf(board: BoardState): BoardAction {
  if (board === null) return 'propose'
  if (board.live) return 'join'
  if (isClosedWithTopics(board)) return 'read'
  if (board.stage === 'closed') return 'see'
  if (board.voting && board.topics.length > 0) return 'vote'
  return board.proposing ? 'propose' : 'see'
}

/** The label of every link to a board outside Organize. It says what people can do there now. */
export function boardLinkLabel(board: BoardState): string {
  const labels = {
    propose: t('Propose a topic'),
    join: t('Join the board'),
    vote: t('Vote on topics'),
    see: t('See the topics'),
    read: t('See the topics'),
  }
  return labels[mainActionOf(board)]
}

type Props = {
  slug: string
  board: BoardState
  variant?: 'secondary'
  wide?: boolean
  /** Replaces the board's own path by one that names the viewer's seat. */
  path?: string
  /** The page has its own field for a topic. A second button to propose would leave without what is typed there. */
  hasTopicField?: boolean | undefined
}

/** The link to an event’s board. Use it once per page. */
export function BoardLink({ slug, board, variant, wide = false, path, hasTopicField }: Props): ReactNode {
  const action = mainActionOf(board)
  const onlyOpens = hasTopicField && action === 'propose'
  // Browsers keep the fragment when a seat's path redirects to the board.
  const suffix = onlyOpens ? '' : (suffixes[action] ?? '')
  // Only a full page load scrolls to the closed board's notes.
  const isPlain = path !== undefined || suffix === boardNotesSuffix

  return (
    <ButtonLink href={(path ?? paths.board(slug)) + suffix} plain={isPlain} variant={variant} wide={wide}>
      {onlyOpens ? t('Open the board') : boardLinkLabel(board)}
    </ButtonLink>
  )
}

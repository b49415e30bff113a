import type { ReactNode } from 'react'
import { BoardLink } from '#components/events/board-link.tsx'
import { type TopicLine, TopicList } from '#components/events/topic-list.tsx'
import { Section } from '#components/layout/page.tsx'
import { Empty } from '#components/ui/empty.tsx'

export type TopicsView = {
  stage: 'before' | 'running' | 'closed'
  proposing: boolean
  voting: boolean
  topics: TopicLine[]
  /** Number of topics that are hidden until voting starts. */
  secret: number
}

/**
 * The board’s topics on an event’s page, with a link to the board. While the board is open, that link is at the top of the
 * page instead.
 */
export function TopicsSoFar({
  board,
  slug,
  past,
}: {
  board: TopicsView | null
  slug: string
  past: boolean
}): ReactNode {
  const topics = board?.topics ?? []
  if (topics.length === 0 && (past || board?.stage === 'closed')) return null
  const way = board?.stage === 'running' ? null : <BoardLink slug={slug} board={board} variant="secondary" />
  return (
    <Section title={past || board?.stage === 'closed' ? 'Topics' : 'Topics so far'}>
      {topics.length > 0 ? (
        <>
          <TopicList topics={topics} />
          {way ? <p className="mt-5">{way}</p> : null}
        </>
      ) : (
        <Empty action={way}>{emptyText(board?.secret ?? 0)}</Empty>
      )}
    </Section>
  )
}

function emptyText(secret: number): string {
  if (secret === 0) return 'No topics yet. Propose the first one.'
  return secret === 1
    ? '1 topic so far. You’ll see it when voting starts.'
    : `${secret} topics so far. You’ll see them when voting starts.`
}

import type { ReactNode } from 'react'
import { Section } from '#components/layout/page.tsx'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { countLeftOversInSight } from '#lib/board/rules/carry-over'
import { t } from '#lib/translation/t'
import { BoardLink } from './board-link.tsx'
import { type DisplayedTopic, TopicStickyNotes } from './topic-sticky-notes.tsx'

export type TopicsView = {
  stage: 'before' | 'running' | 'closed'
  live: boolean
  proposing: boolean
  voting: boolean
  topics: DisplayedTopic[]
  /** Number of topics that are hidden until voting starts. */
  secret: number
}

/**
 * Shows an event's topics and a link to the board. A live board's link is left out, as the page has it at the top.
 * If there are few topics and the board accepts more, topics left over from earlier events (`waiting`) are added.
 */
export function TopicsSoFar({
  board,
  slug,
  past,
  waiting = [],
  title = past || board?.stage === 'closed' ? t('Topics') : t('Topics so far'),
  most = 12,
}: {
  board: TopicsView | null
  slug: string
  past: boolean
  waiting?: readonly { id: string; title: string }[] | undefined
  title?: string
  most?: number
}): ReactNode {
  const { topics = [], secret = 0, proposing = true, stage = 'before' } = board ?? {}
  const over = past || stage === 'closed'
  if (topics.length === 0 && over) return null
  const room = Math.min(countLeftOversInSight(topics.length), Math.max(0, most - topics.length))
  const earlier = proposing && !over ? waiting.slice(0, room) : []
  const boardLink = board?.live ? null : <BoardLink slug={slug} board={board} variant="secondary" />
  if (topics.length + earlier.length === 0)
    return (
      <Section title={title}>
        <EmptyState action={boardLink} className="py-4!">
          {secret > 0 ? hiddenTopicsText(secret) : t('No topics yet. Propose the first one.')}
        </EmptyState>
      </Section>
    )
  const remarks = [
    topics.length > most
      ? t('{count, plural, one {# more topic} other {# more topics}} on the board.', { count: topics.length - most })
      : '',
    topics.length === 0 && secret > 0 ? hiddenTopicsText(secret) : '',
    earlier.length > 0 ? t('Bring back a topic that we didn’t get to, or add your own.') : '',
  ]
  return (
    <Section title={title}>
      <TopicStickyNotes slug={slug} isOver={over} topics={topics.slice(0, most)} waiting={earlier} />
      <p className="mt-5 flex flex-wrap items-center gap-x-5 gap-y-3 text-muted">
        {boardLink}
        <span className="fact">{remarks.filter(Boolean).join(' ')}</span>
      </p>
    </Section>
  )
}

function hiddenTopicsText(secret: number): string {
  return t(
    '{count, plural, one {# topic so far. You’ll see it} other {# topics so far. You’ll see them}} when voting starts.',
    { count: secret },
  )
}

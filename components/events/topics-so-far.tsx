import type { ReactNode } from 'react'
import { Section } from '#components/layout/page.tsx'
import { countLeftOversInSight } from '#domains/board/rules/carry-over'
import { isSameTopic } from '#domains/search/rules-title-similarity'
import { t } from '#lib/translation/t'
import { BoardLink, isClosedWithTopics } from './board-link.tsx'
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

type LeftOverTopic = { id: string; title: string }

type Props = {
  board: TopicsView | null
  slug: string
  past: boolean
  /** Topics left over from earlier events. */
  waiting?: readonly LeftOverTopic[] | undefined
  /** The community's popular topics. */
  popular?: readonly string[]
  /** The heading once someone has proposed a topic. */
  title?: string
  most?: number
  /** The page has its own field for a topic, so nothing here offers to propose one. */
  hasTopicField?: boolean
}

/**
 * Shows an event's topics and a link to the board. The link is left out if the page has it at the top.
 * If there are few topics and the board accepts more, left-over topics are added, and then popular ones as ideas.
 */
export function TopicsSoFar({
  board,
  slug,
  past,
  waiting = [],
  popular = [],
  title = past || board?.stage === 'closed' ? t('Topics') : t('Topics so far'),
  most = 12,
  hasTopicField,
}: Props): ReactNode {
  const { topics = [], secret = 0, proposing = true, stage = 'before', live = false } = board ?? {}
  const over = past || stage === 'closed'
  if (topics.length === 0 && over) return null

  const takesTopics = proposing && !over
  const room = Math.min(countLeftOversInSight(topics.length), Math.max(0, most - topics.length))
  const earlier = takesTopics ? waiting.slice(0, room) : []
  const ideas = takesTopics && !hasTopicField ? ideasBeside([...topics, ...earlier], popular) : []
  const hasStickyNotes = topics.length + earlier.length + ideas.length > 0
  if ((live || hasTopicField) && !hasStickyNotes && secret === 0) return null

  // A board that was left open still takes topics, but the page of a past event asks for none.
  const linkedBoard = board && over ? { ...board, proposing: false, voting: false } : board
  const hasLinkAtTop = live || (past && isClosedWithTopics(board))
  const awaitsFirstTopic = takesTopics && topics.length + secret === 0
  const remarks = [
    topics.length > most
      ? t('{count, plural, one {# more topic} other {# more topics}} on the board.', { count: topics.length - most })
      : '',
    topics.length === 0 && secret > 0 ? hiddenTopicsText(secret) : '',
    proposingHint(earlier, ideas),
  ]

  return (
    <Section title={awaitsFirstTopic ? t('What should we talk about?') : title}>
      {hasStickyNotes ? (
        <TopicStickyNotes slug={slug} isOver={over} topics={topics.slice(0, most)} waiting={earlier} ideas={ideas} />
      ) : null}
      <p className="mt-5 flex flex-wrap items-center gap-x-5 gap-y-3 text-muted">
        {hasLinkAtTop ? null : (
          <BoardLink slug={slug} board={linkedBoard} hasTopicField={hasTopicField} variant="secondary" />
        )}
        <span className="fact">{remarks.filter(Boolean).join(' ')}</span>
      </p>
    </Section>
  )
}

/** The popular topics that fill the row up to four, without those that it already shows. */
function ideasBeside(shown: readonly { title: string }[], popular: readonly string[]): string[] {
  const room = 4 - shown.length
  if (room <= 0) return []

  return popular.filter((idea) => !shown.some(({ title }) => isSameTopic(title, idea))).slice(0, room)
}

function proposingHint(earlier: readonly LeftOverTopic[], ideas: readonly string[]): string {
  if (earlier.length > 0) return t('Bring back a topic that we didn’t get to, or add your own.')

  return ideas.length > 0 ? t('Start from one of our popular topics, or bring your own.') : ''
}

function hiddenTopicsText(secret: number): string {
  return t(
    '{count, plural, one {# topic so far. You’ll see it} other {# topics so far. You’ll see them}} when voting starts.',
    { count: secret },
  )
}

import type { ReactNode } from 'react'
import { type DisplayedTopic, TopicStickyNotes } from '#components/events/topic-sticky-notes.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

const maxShownTopics = 3

export const topicCountText = (count: number): string => t('{count, plural, one {# topic} other {# topics}}', { count })

type Props = {
  slug: string
  /** Also counts secret topics, which `topics` lacks. */
  count: number
  topics: readonly DisplayedTopic[]
  /** How many topics of earlier events wait for someone to bring them up. */
  leftOver: number
}

/** The number of an upcoming event's topics, and the first of them. */
export function OverviewTopics({ slug, count, topics, leftOver }: Props): ReactNode {
  if (count + leftOver === 0) return null

  const counts = [
    count > 0 && topicCountText(count),
    leftOver > 0 && t('{count, plural, one {# topic left over} other {# topics left over}}', { count: leftOver }),
  ]
  return (
    <section className="overview-topics">
      <h2 className="text-lead">
        <TextLink href={paths.board(slug)}>{counts.filter(Boolean).join(' · ')}</TextLink>
      </h2>
      {topics.length > 0 ? (
        <TopicStickyNotes slug={slug} isOver={false} topics={topics.slice(0, maxShownTopics)} waiting={[]} ideas={[]} />
      ) : null}
    </section>
  )
}

'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { colorSeedOf, paleColorStyle } from '#components/ui/pale-color.ts'
import { elapsedMinutesOf, topicMinutesText } from '#components/ui/topic-minutes.ts'
import { reachedTopicsOf } from '#domains/board/view/reached-topics'
import { tableLabelOf } from '#domains/board/view/single-table-view'
import type { TopicView } from '#domains/board/view/view'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** The discussed topics with their minutes, as a bar and a list. */
export function TimeSpent(): ReactNode {
  const topics = useBoard(({ view }) => reachedTopicsOf(view), haveSameItems)

  const parts = topics.map(({ spentMs: ms, table }) => ({ ms, table }))
  const facts = [
    t('{count, plural, one {# topic} other {# topics}}', { count: topics.length }),
    t('{count, plural, one {# minute} other {# minutes}}', { count: elapsedMinutesOf(parts) }),
  ]
  return (
    <section aria-labelledby="time-spent" className="time-spent">
      <div className="column-head">
        <h2 id="time-spent">{t('Where the hour went')}</h2>
        <p className="fact text-muted">{facts.join(' · ')}</p>
      </div>
      {topics.length === 0 ? <p className="text-muted">{t('We didn’t discuss any topics.')}</p> : null}
      <div aria-hidden="true" className="time-bar">
        {topics.map((topic) => (
          <i
            key={topic.id}
            style={{ ...paleColorStyle(colorSeedOf(topic)), flexGrow: Math.max(1, topic.spentMs / minuteMs) }}
          />
        ))}
      </div>
      <ol>
        {topics.map((topic) => (
          <TopicMinutes key={topic.id} topic={topic} />
        ))}
      </ol>
    </section>
  )
}

function TopicMinutes({ topic }: { topic: TopicView }): ReactNode {
  const table = useBoard(({ view }) => topic.table && tableLabelOf(view, topic.table))
  return (
    <li>
      <i style={paleColorStyle(colorSeedOf(topic))} />
      <span>
        <bdi>{topic.hidden ? t('Hidden topic') : topic.title}</bdi>
        {table ? <span className="fact block text-muted">{table}</span> : null}
      </span>
      <span className="fact text-muted">{topicMinutesText(topic.spentMs)}</span>
    </li>
  )
}

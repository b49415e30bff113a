import type { ReactNode } from 'react'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { topicMinutesText } from '#components/ui/topic-minutes.ts'
import { tableLabelOf } from '#domains/board/view/single-table-view'
import type { BoardView, TopicView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

/** The discussed topics as sticky notes, with their tables and minutes. */
export function DiscussedTopics({ topics, view }: { topics: readonly TopicView[]; view: BoardView }): ReactNode {
  return (
    <ol aria-label={t('Discussed')}>
      {topics.map((topic) => (
        <StickyNote key={topic.id} as="li" seed={colorSeedOf(topic)}>
          <p dir={directionOf(topic.title)} className="heading text-wrap">
            {topic.title}
          </p>
          <p className="wall-minutes">
            {topic.table ? `${tableLabelOf(view, topic.table)} · ` : null}
            {topicMinutesText(topic.spentMs)}
          </p>
        </StickyNote>
      ))}
    </ol>
  )
}

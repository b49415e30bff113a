'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { topicsLeftToDiscussOf } from '#components/board/live/topics-left-to-discuss.ts'
import { type MeetingEnd, useEventEnd, useTopicsThatFitBeforeEnd } from '#components/board/stage/use-event-end.ts'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import type { BoardView, TopicView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'
import { AutoFitPages } from './auto-fit-pages.tsx'
import { TopicNote } from './topic-note.tsx'

/** How many topics are listed beside the timer, at a size that is readable from the back of the room. */
const maxTopics = 4
const maxTopicsWithQrCode = 3
const maxTopicsWithTakeaways = 2
/** Discussed topics that don't fit are drawn as thin strips under the pile, at most this many. */
const maxEdges = 8

export function ColumnHeading({ title, count }: { title: string; count?: number }): ReactNode {
  return (
    <h2 className="wall-column-heading">
      {title} {count === undefined ? null : <strong>{count}</strong>}
    </h2>
  )
}

/** The next topics. On a table's wall, they are that table's queue. If `compact`, it leaves room for the QR code. */
export function ToDiscussColumn({ event, compact }: { event: MeetingEnd; compact: boolean }): ReactNode {
  const waiting = useBoard(({ view }) => topicsLeftToDiscussOf(view).filter((one) => !one.elsewhere), haveSameItems)
  const fits = useTopicsThatFitBeforeEnd(useEventEnd(event))?.fits.length ?? waiting.length
  const remarks = [
    waiting.some(({ placed }) => placed) && t('In the moderator’s order.'),
    fits < waiting.length &&
      (fits > 0 ? t('Probably time for {count} more.', { count: fits }) : t('Probably no time for more.')),
  ].filter(Boolean)
  return (
    <AutoFitPages heading={<ColumnHeading title={t('To discuss')} count={waiting.length} />} className="wall-list">
      <TopicPile topics={waiting} listed={compact ? maxTopicsWithQrCode : maxTopics} />
      {remarks.length > 0 ? <p className="wall-hint">{remarks.join(' ')}</p> : null}
    </AutoFitPages>
  )
}

/** The discussed topics in the order of discussion. With `table`, only that table's and those from before the split. */
export function discussedTopicsOf({ topics }: BoardView, table?: number): TopicView[] {
  return topics
    .filter((topic) => topic.status === 'discussed' && !topic.hidden && (!table || (topic.table ?? table) === table))
    .toSorted((a, b) => (a.discussedOrder ?? 0) - (b.discussedOrder ?? 0))
}

/** The pile of discussed topics, with the latest on top. If `compact`, it leaves room for takeaways. */
export function DiscussedColumn({ compact }: { compact: boolean }): ReactNode {
  const topics = useBoard(({ view, table }) => discussedTopicsOf(view, table ?? undefined).reverse(), haveSameItems)
  return (
    <AutoFitPages heading={<ColumnHeading title={t('Discussed')} count={topics.length} />} className="wall-list">
      <TopicPile topics={topics} listed={compact ? maxTopicsWithTakeaways : maxTopics} />
    </AutoFitPages>
  )
}

function TopicPile({ topics, listed }: { topics: readonly TopicView[]; listed: number }): ReactNode {
  return (
    <ol className="wall-pile">
      {topics.slice(0, listed).map(({ id }) => (
        <TopicNote key={id} id={id} />
      ))}
      {topics.slice(listed, listed + maxEdges).map((topic) => (
        <StickyNote key={topic.id} as="li" seed={colorSeedOf(topic)} aria-hidden="true" />
      ))}
    </ol>
  )
}

'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { type MeetingEnd, useEventEnd, useTopicsThatFitBeforeEnd } from '#components/board/stage/use-event-end.ts'
import { useTimeHasCome } from '#components/board/stage/use-server-time.ts'
import { topicsLeftToDiscussOf } from '#components/board/topics/topics-left-to-discuss.ts'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import type { Current, Id, Instant } from '#domains/board/model/state'
import { reachedTopicsOf } from '#domains/board/view/reached-topics'
import type { BoardView, LineView, TopicView } from '#domains/board/view/view'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { AutoFitPages } from './auto-fit-pages.tsx'
import { DiscussedNote } from './discussed-note.tsx'
import { TopicNote } from './topic-note.tsx'

/** How many topics are listed beside the timer, at a size that is readable from the back of the room. */
const maxTopics = 4
const maxTopicsWithTakeaways = 3
/** A column that has the other one's room is wider, so its titles take fewer lines. */
const maxTopicsInOnlyColumn = 6
/** Discussed topics that don't fit are drawn as thin strips under the pile, at most this many. */
const maxEdges = 8

export function ColumnHeading({ title, count }: { title: string; count?: number }): ReactNode {
  return (
    <h2 className="wall-column-heading">
      {title} {count === undefined ? null : <strong>{count}</strong>}
    </h2>
  )
}

/** The next topics. On a table's wall, they are that table's queue. */
export function useWaitingTopics(): TopicView[] {
  return useBoard(({ view }) => topicsLeftToDiscussOf(view).filter((one) => !one.elsewhere), haveSameItems)
}

type ToDiscussProps = { event: MeetingEnd; isOnlyColumn: boolean; hasQrCode: boolean }

export function ToDiscussColumn({ event, isOnlyColumn, hasQrCode }: ToDiscussProps): ReactNode {
  const waiting = useWaitingTopics()
  const places = isOnlyColumn ? maxTopicsInOnlyColumn : maxTopics
  const fits = useTopicsThatFitBeforeEnd(useEventEnd(event))?.fits.length ?? waiting.length
  const remarks = [
    waiting.some(({ placed }) => placed) && t('In the moderator’s order.'),
    fits < waiting.length &&
      (fits > 0 ? t('Probably time for {count} more.', { count: fits }) : t('Probably no time for more.')),
  ].filter(Boolean)
  return (
    <AutoFitPages heading={<ColumnHeading title={t('To discuss')} count={waiting.length} />} className="wall-list">
      <TopicPile topics={waiting} listed={hasQrCode ? places - 1 : places}>
        {({ id }) => <TopicNote key={id} id={id} />}
      </TopicPile>
      {remarks.length > 0 ? <p className="wall-hint">{remarks.join(' ')}</p> : null}
    </AutoFitPages>
  )
}

/** The discussed topics in the order of discussion. With `table`, only that table's and those from before the split. */
export function discussedTopicsOf(view: BoardView, table?: number): TopicView[] {
  return (
    reachedTopicsOf(view)
      // Until the board closes, an unfinished topic may still get its turn.
      .filter(({ status }) => status === 'discussed' || view.phase === 'closed')
      .filter((topic) => !topic.hidden && (!table || (topic.table ?? table) === table))
  )
}

/** The latest comes first. */
export function useDiscussedTopics(): TopicView[] {
  return useBoard(({ view, table }) => discussedTopicsOf(view, table ?? undefined).reverse(), haveSameItems)
}

type DiscussedProps = {
  /** The discussed topics, without the one in the middle of the wall. */
  topics: readonly TopicView[]
  /** Null if this wall may not read the notes. It can't tell when the question is answered, so it asks for a minute. */
  lines: readonly LineView[] | null
  /** The topic that ended last. Only this one asks for its takeaway. */
  endedId: Id | undefined
}

/** The pile of discussed topics with their takeaways, the latest on top. */
export function DiscussedColumn({ topics, lines, endedId }: DiscussedProps): ReactNode {
  const all = useDiscussedTopics()
  const isPastFirstMinute = useTimeHasCome(useBoard(({ view }) => firstMinuteEndOf(view.current)))
  return (
    <AutoFitPages heading={<ColumnHeading title={t('Discussed')} count={all.length} />} className="wall-list">
      <TopicPile topics={topics} listed={lines ? maxTopicsWithTakeaways : maxTopics}>
        {(topic) => (
          <DiscussedNote
            key={topic.id}
            as="li"
            topic={topic}
            lines={lines ?? []}
            asks={(lines !== null || !isPastFirstMinute) && topic.id === endedId}
          />
        )}
      </TopicPile>
    </AutoFitPages>
  )
}

/** When the topic's timer will have run for a minute. In the past while it is paused, and in a later timebox. */
function firstMinuteEndOf(current: Current | null): Instant {
  if (!current) return 0

  const { number, endsAt, lengthMs } = current.timebox
  return number === 1 && endsAt !== null ? endsAt - lengthMs + minuteMs : 0
}

type PileProps = { topics: readonly TopicView[]; listed: number; children: (topic: TopicView) => ReactNode }

function TopicPile({ topics, listed, children: noteOf }: PileProps): ReactNode {
  return (
    <ol className="wall-pile">
      {topics.slice(0, listed).map(noteOf)}
      {topics.slice(listed, listed + maxEdges).map((topic) => (
        <StickyNote key={topic.id} as="li" seed={colorSeedOf(topic)} aria-hidden="true" />
      ))}
    </ol>
  )
}

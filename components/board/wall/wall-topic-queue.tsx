'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { manualOrderSuffix } from '#components/board/live/labels-and-formatting.ts'
import { topicsLeftToDiscussOf } from '#components/board/live/topics-left-to-discuss.ts'
import { type MeetingEnd, useEventEnd, useTopicsThatFitBeforeEnd } from '#components/board/stage/use-event-end.ts'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { formatCount } from '#lib/wording'
import { AutoFitPages } from './auto-fit-pages.tsx'

/** How many topics are listed beside the timer, at a size that is readable from the back of the room. */
const maxTopics = 4
const maxTopicsWithTakeaways = 2

/** Lists the next topics that fit in the remaining time. If the room is split into tables, the time is ignored. */
export function WallTopicQueue({ event, short }: { event: MeetingEnd; short: boolean }): ReactNode {
  const split = useBoard(({ view }) => view.tables !== undefined)
  const nextIsOnStage = useBoard(({ view }) => view.current === null) && !split
  const waiting = useBoard(({ view }) => topicsLeftToDiscussOf(view), haveSameItems)
  const until = useEventEnd(event)
  const fits = useTopicsThatFitBeforeEnd(split ? null : until)?.fits.length ?? waiting.length
  const shown = short ? maxTopicsWithTakeaways : maxTopics
  const from = nextIsOnStage ? 1 : 0
  const topics = waiting.slice(from, Math.max(from, fits))
  if (waiting.length <= from) return null
  const more = Math.max(0, topics.length - shown)
  const late = waiting.length - from - topics.length
  const rest = [more > 0 && `And ${more} more`, late > 0 && `Probably no time for ${late} more`].filter(Boolean)
  const heading = (
    <h2>
      {split ? 'Open topics, for all tables' : nextIsOnStage ? 'After that' : 'Up next'}
      {waiting.some(({ placed }) => placed) ? manualOrderSuffix : ''}
    </h2>
  )
  return (
    <AutoFitPages heading={heading} className="wall-list wall-queue">
      <ol>
        {topics.slice(0, shown).map(({ id, title, votes }) => (
          <li key={id}>
            <span dir="auto">{title}</span>
            {votes ? <CountDots filled={votes} label={formatCount(votes, 'vote')} /> : null}
          </li>
        ))}
      </ol>
      {rest.length > 0 ? <p>{rest.join(' · ')}</p> : null}
    </AutoFitPages>
  )
}

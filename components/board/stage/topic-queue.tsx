'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useTableComponents } from '#components/board/tables/lazy-split-room-components.ts'
import { TopicList } from '#components/board/topics/list.tsx'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import type { Instant } from '#lib/board/model/state'
import { formatTime } from '#lib/date-format'
import { t } from '#lib/translation/t'
import { useTopicsThatFitBeforeEnd } from './use-event-end.ts'

/** The topics to discuss, with a divider below the last one that will probably fit before the event ends. */
export function TopicQueue({ until, timeZone }: { until: Instant | null; timeZone: string }): ReactNode {
  const line = useTopicsThatFitBeforeEnd(until)
  const tables = useTableComponents()
  const hourCycle = useHourCycle()
  const ids = useBoard(
    ({ view }) => view.topics.filter(({ status, elsewhere }) => status === 'open' && !elsewhere).map(({ id }) => id),
    haveSameItems,
  )
  const end = until === null ? '' : formatTime(new Date(until), timeZone, hourCycle)
  const fitting = line?.fits.length ?? 0
  const all = line !== null && fitting === line.waiting
  const below = ids.indexOf(line?.fits.at(-1) ?? '') + 1
  const item = line && (
    <li key="finish-line" className="finish-line fact">
      {fitting === 0
        ? t('We probably won’t get to these by {time}', { time: end })
        : t('We probably won’t get past here by {time}', { time: end })}
    </li>
  )
  return (
    <TopicList
      status="open"
      title={t('To discuss')}
      empty={tables ? t('No topics left at this table.') : t('No topics left. Propose one.')}
      aside={
        line && line.waiting > 0
          ? all
            ? t('Time for all of these')
            : t('Time for {count} of {total}', { count: fitting, total: line.waiting })
          : undefined
      }
      line={line && !all ? { below, item } : undefined}
    >
      {tables ? <tables.OtherTablesTopics /> : null}
    </TopicList>
  )
}

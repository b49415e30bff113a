'use client'

import { Clock } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { capitalizeFirst } from '#components/board/parts/labels-and-formatting.ts'
import { ProposeButton } from '#components/board/topics/choosing-head.tsx'
import { CollapsibleTopicNotes } from '#components/board/topics/collapsible-topic-notes.tsx'
import { TopicList, useCardSize, useTopicIds } from '#components/board/topics/list.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Instant } from '#domains/board/model/state'
import type { TopicsThatFit } from '#domains/board/view/topic-time-estimates'
import { t } from '#lib/translation/t'
import { useEventEnd, useTopicsThatFitBeforeEnd } from './use-event-end.ts'
import { useTimeHasCome } from './use-server-time.ts'

/** The topics to discuss, with a divider below the last one that will probably fit before the event ends. */
export function TopicQueue(): ReactNode {
  const ids = useTopicIds('open')
  const size = useCardSize(ids.length) === 'rows' ? 'rows' : 'queue'
  const isSplit = useBoard(({ view }) => view.tables !== undefined)
  const isPlaced = useBoard(({ view }) => view.topics.some(({ placed }) => placed))
  const until = useEventEnd(useBoardEvent())
  const estimate = useTopicsThatFitBeforeEnd(until)

  const isShort = until !== null && estimate !== null && estimate.fits.length < estimate.waiting
  const below = ids.indexOf(estimate?.fits.at(-1) ?? '') + 1
  const divider = isShort ? { below, item: <FinishLine until={until} isFirst={below === 0} /> } : undefined
  const facts = [estimate?.waiting && timeForText(estimate), isPlaced && t('in the moderator’s order')]
    .filter(Boolean)
    .join(' · ')
  return (
    <section aria-labelledby="list-open" data-home="list-open">
      <div className="column-head">
        <h2 id="list-open" tabIndex={-1}>
          {t('To discuss')}
        </h2>
        <span className="column-count">{ids.length || null}</span>
        <ProposeButton />
      </div>
      <TopicList ids={ids} size={size} divider={divider} isSortable Notes={CollapsibleTopicNotes} />
      {ids.length === 0 ? (
        <p className="queue-facts">
          {isSplit ? t('No topics left at this table.') : t('No topics left. Propose one.')}
        </p>
      ) : null}
      {ids.length > 0 && facts ? (
        <p className="queue-facts">
          <Icon of={Clock} size={18} />
          {capitalizeFirst(facts)}
        </p>
      ) : null}
    </section>
  )
}

function timeForText({ fits, waiting }: TopicsThatFit): string {
  return fits.length === waiting
    ? t('Time for all of these')
    : t('Time for {count} of {total}', { count: fits.length, total: waiting })
}

function FinishLine({ until, isFirst }: { until: Instant; isFirst: boolean }): ReactNode {
  if (useTimeHasCome(until)) return null

  return (
    <li className="finish-line fact">
      {isFirst ? t('We probably won’t get to these in time') : t('We probably won’t get past here in time')}
    </li>
  )
}

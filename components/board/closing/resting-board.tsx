'use client'

import type { ReactNode } from 'react'
import { BarMiddle } from '#components/board/bar/bar.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { useTopicIds } from '#components/board/topics/list.tsx'
import { buttonClass } from '#components/ui/button-class.ts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { TopicGroup } from './topic-group.tsx'

/** What is on the open board of a past event. The evening may have been on paper, so no topic is called “Not reached”. */
export function RestingBoard(): ReactNode {
  return (
    <div className="board-body">
      <div>
        <p className="board-notice">{t('This event is over. You can still read the board.')}</p>
        <TopicGroup ids={useTopicIds('discussed')} title={t('Discussed')} />
        <TopicGroup ids={useTopicIds('discussing')} title={t('Last topic')} />
        <TopicGroup ids={useTopicIds('open')} title={t('Topics')} />
        <TopicGroup ids={useTopicIds('parked')} title={t('Parked')} />
      </div>
    </div>
  )
}

export function RestingBar(): ReactNode {
  const { next } = useBoardEvent()
  return (
    <>
      <BarMiddle />
      <a href={next ? paths.event(next.slug) : paths.events()} className={buttonClass({})}>
        {next ? t('Next event') : t('All events')}
      </a>
    </>
  )
}

'use client'

import type { ReactNode } from 'react'
import { ParkedTopics, TopicList } from '#components/board/topics/list.tsx'
import type { Instant } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { CurrentTopicNotes } from './current-topic-notes.tsx'
import { CurrentTopicPanel } from './current-topic-panel.tsx'
import { TopicQueue } from './topic-queue.tsx'

/** The board during the discussion, in three columns. On a phone the current topic and its notes come first. */
export function DiscussionLayout({ until, timeZone }: { until: Instant | null; timeZone: string }): ReactNode {
  return (
    <div className="board-body board-discussing">
      <CurrentTopicPanel />
      <CurrentTopicNotes />
      <TopicQueue until={until} timeZone={timeZone} />
      <TopicList status="discussed" title={t('Discussed')} empty={t('Topics we’ve discussed show up here.')} />
      <ParkedTopics />
    </div>
  )
}

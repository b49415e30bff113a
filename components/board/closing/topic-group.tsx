'use client'

import type { ReactNode } from 'react'
import { CollapsibleTopicNotes } from '#components/board/topics/collapsible-topic-notes.tsx'
import { TopicList } from '#components/board/topics/list.tsx'
import type { Id } from '#domains/board/model/state'

/** Topics under a heading, with their notes. */
export function TopicGroup({ ids, title }: { ids: readonly Id[]; title: string }): ReactNode {
  if (ids.length === 0) return null

  return (
    <section aria-label={title}>
      <h2 className="eyebrow mt-3 mb-2">{title}</h2>
      <TopicList ids={ids} size="queue" Notes={CollapsibleTopicNotes} />
    </section>
  )
}

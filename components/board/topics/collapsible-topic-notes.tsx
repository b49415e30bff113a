'use client'

import { type ReactNode, useState } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { Id } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { TopicNoteList } from './topic-note-list.tsx'

/** A topic's notes, in a collapsed section of its card. An open topic without notes gets no section and no form. */
export function CollapsibleTopicNotes({
  topicId,
  title,
  open,
}: {
  topicId: Id
  title: string
  open: boolean
}): ReactNode {
  const count = useBoard((state) => state.index.linesOf.get(topicId)?.length ?? 0)
  const mayWrite = useBoard(
    ({ me, view }) => me !== null && !me.removed && view.stage !== 'closed' && !view.notesWithheld,
  )
  const closed = useBoard((state) => state.view.stage === 'closed')
  const [unfolded, unfold] = useState(false)
  if (count === 0 && (open || !mayWrite)) return null
  if (closed) return <TopicNoteList topicId={topicId} title={title} />
  return (
    <details
      className={count === 0 ? 'fold needs-script' : 'fold'}
      onToggle={(event) => unfold(event.currentTarget.open)}
    >
      <summary>{count === 0 ? t('Add a note') : `${t('Notes')} · ${count}`}</summary>
      <TopicNoteList topicId={topicId} title={title} bare={!unfolded} />
    </details>
  )
}

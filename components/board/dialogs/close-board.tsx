'use client'

import { type ReactNode, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import { phaseAfterPendingCommands } from '#components/board/live/phase-after-pending-commands.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { useCurrentSecond, useTimeHasCome } from '#components/board/stage/use-server-time.ts'
import { Checkbox } from '#components/ui/field.tsx'
import type { Id } from '#domains/board/model/state'
import { isUntouched } from '#domains/board/rules/going-back'
import { progressOfView } from '#domains/board/view/optimistic-updates'
import type { TopicView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { Confirmation } from './confirm.tsx'

export function CloseBoardConfirmation({ close }: { close: () => void }): ReactNode {
  const { store } = useBoardLive()
  // The phase when the question was asked, so that the server refuses if someone has changed it since.
  const [from] = useState(() => phaseAfterPendingCommands(store.get()))
  const hasStarted = useTimeHasCome(Date.parse(useBoardEvent().startsAt))
  const tableWarnings = useBoard(tablesStillDiscussingText)
  const untouched = useTopicsUntouchedAtOpening()
  const [parkTopicIds, setParkTopicIds] = useState<Id[]>([])

  const toggle = (id: Id) =>
    setParkTopicIds((ids) => (ids.includes(id) ? ids.filter((other) => other !== id) : [...ids, id]))
  const command: CommandDraft = {
    type: 'set-phase',
    phase: 'closed',
    from,
    ...(parkTopicIds.length > 0 && { parkTopicIds }),
  }

  return (
    <Confirmation
      text={t('This closes the board and drafts the notes. Everyone can add a takeaway and rate the hour.')}
      choices={[{ yes: t('Start closing round'), command }]}
      variant="primary"
      close={close}
    >
      {hasStarted ? null : <p>{t('This event hasn’t started yet. It stays upcoming, but no one can add topics.')}</p>}
      {tableWarnings ? <p>{tableWarnings}</p> : null}
      {untouched.map(({ id, title }) => (
        <Checkbox
          key={id}
          name={`park-${id}`}
          label={t('We didn’t get to “{title}”', { title: bidiIsolate(title) })}
          checked={parkTopicIds.includes(id)}
          onChange={() => toggle(id)}
        />
      ))}
    </Confirmation>
  )
}

/** The running topics that were untouched when the dialog opened. Their boxes stay while the moderator thinks. */
function useTopicsUntouchedAtOpening(): readonly TopicView[] {
  const { store } = useBoardLive()
  const now = useCurrentSecond()
  const [ids] = useState(() => {
    const progress = progressOfView(store.get().view)
    return progress.running.map(({ topicId }) => topicId).filter((id) => isUntouched(progress, id, now))
  })

  return useBoard(
    ({ view }) =>
      view.topics
        .filter(({ id, status }) => status === 'discussing' && ids.includes(id))
        .toSorted((a, b) => (a.table ?? 0) - (b.table ?? 0)),
    haveSameItems,
  )
}

/** Names the tables that are still discussing, since the moderator sees only one table. */
function tablesStillDiscussingText({ view, index }: BoardState): string {
  const sentences = view.tables?.flatMap(({ number, current }) => {
    const title = index.topics.get(current?.topicId ?? '')?.title
    return title ? t('Table {table} is still discussing “{title}”.', { table: number, title: bidiIsolate(title) }) : []
  })
  return sentences?.join(' ') ?? ''
}

'use client'

import { type ReactNode, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import { phaseAfterPendingCommands } from '#components/board/live/phase-after-pending-commands.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { useCurrentSecond, useTimeHasCome } from '#components/board/stage/use-server-time.ts'
import { Button } from '#components/ui/button.tsx'
import type { Instant } from '#domains/board/model/state'
import { topicIdsToPark } from '#domains/board/rules/going-back'
import { progressOfView } from '#domains/board/view/optimistic-updates'
import { t } from '#lib/translation/t'

type Props = {
  text: string
  choices: { yes: string; command: CommandDraft }[]
  variant?: 'danger' | 'primary'
  close: () => void
}

export function Confirmation({ text, choices, variant = 'danger', close }: Props): ReactNode {
  return (
    <>
      <p>{text}</p>
      <div className="flex flex-wrap gap-3">
        {choices.map(({ yes, command }) => (
          <CommandButton key={yes} variant={variant} command={command} onClick={close}>
            {yes}
          </CommandButton>
        ))}
        <Button variant="secondary" onClick={close}>
          {t('Cancel')}
        </Button>
      </div>
    </>
  )
}

/** Names the tables that are still discussing. The close dialog shows this, since the moderator sees only one table. */
function tablesStillDiscussingText({ view, index }: BoardState): string {
  const sentences = view.tables?.map(({ number, current }) => {
    const title = index.topics.get(current?.topicId ?? '')?.title
    return title
      ? `${t('Table {table} is still discussing “{title}”.', { table: number, title: bidiIsolate(title) })} `
      : ''
  })
  return sentences?.join('') ?? ''
}

function topicsToParkText({ view, index }: BoardState, now: Instant): string {
  const titles = topicIdsToPark(progressOfView(view), now).map((id) => bidiIsolate(index.topics.get(id)?.title ?? ''))
  return titles.map((title) => `${t('“{title}” has only just started, so we’ll park it.', { title })} `).join('')
}

export function CloseBoardConfirmation({ close }: { close: () => void }): ReactNode {
  const { store, practice } = useBoardLive()
  // The phase when the question was asked, so that the server refuses if someone has changed it since.
  const [from] = useState(() => phaseAfterPendingCommands(store.get()))
  const running = useBoard(tablesStillDiscussingText)
  const now = useCurrentSecond()
  const parked = useBoard((state) => (practice ? '' : topicsToParkText(state, now)))
  const hasStarted = useTimeHasCome(Date.parse(useBoardEvent().startsAt))

  const early = hasStarted
    ? ''
    : `${t('This event hasn’t started yet. It stays upcoming, but no one can add topics.')} `
  const effect = t(
    'This closes the board. Everyone can add one takeaway and rate the hour, and we’ll draft the notes. A moderator can reopen the board later.',
  )
  return (
    <Confirmation
      text={early + running + parked + effect}
      choices={[
        { yes: t('Start closing round'), command: { type: 'set-phase', phase: 'closed', from, keepUntouched: true } },
      ]}
      variant="primary"
      close={close}
    />
  )
}

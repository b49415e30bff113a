'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { useMayStartOver } from '#components/board/parts/use-may-start-over.ts'
import { mayReopen } from '#components/board/seat/people.ts'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

/** On a board that was closed before its event. If the page `offersFollowUp`, its main button leads to the notes. */
export function ClosedEarlyNotice({ offersFollowUp }: { offersFollowUp: boolean }): ReactNode {
  const offersReopen = useBoard(mayReopen)
  const offersStartOver = useMayStartOver()
  const openDialog = useDialog()
  if (!offersReopen)
    return (
      <p className="board-notice col-span-full">
        {t('This event hasn’t started yet, but its board is closed. A moderator can reopen it.')}
      </p>
    )

  return (
    <div className="board-notice col-span-full flex flex-wrap items-center justify-between gap-x-6 gap-y-2">
      <p>{t('This event hasn’t started yet, but its board is closed.')}</p>
      <div className="needs-script flex flex-wrap gap-2">
        <CommandButton variant={offersFollowUp ? 'secondary' : 'primary'} size="small" command={{ type: 'reopen' }}>
          {t('Reopen the board')}
        </CommandButton>
        {offersStartOver ? (
          <Button variant="secondary" size="small" onClick={() => openDialog({ kind: 'start-over' })}>
            {t('Start over…')}
          </Button>
        ) : null}
      </div>
    </div>
  )
}

'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { Button } from '#components/ui/button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { t } from '#lib/translation/t'

export function ModeratorLogButton({ timeZone }: { timeZone: string }): ReactNode {
  const hasEntries = useBoard((state) => state.view.acts.length > 0)
  const openDialog = useDialog()
  if (!hasEntries) return null
  return (
    <p className="needs-script">
      <Button size="small" variant="quiet" data-key="acts" onClick={() => openDialog({ kind: 'acts', timeZone })}>
        {t('Moderator log')}
      </Button>
    </p>
  )
}

export function TimerAlertsButton(): ReactNode {
  const closed = useBoard((state) => state.view.stage === 'closed')
  const openDialog = useDialog()
  if (closed) return null
  return (
    <p className="needs-script">
      <Button size="small" variant="quiet" data-key="signals" onClick={() => openDialog({ kind: 'signals' })}>
        {t('Sounds and alerts')}
      </Button>
    </p>
  )
}

/** Opens the dialog where a guest corrects their name or lets someone else join from this browser. */
export function GuestNameButton({ named = false }: { named?: boolean }): ReactNode {
  const name = useBoard(({ me }) => ((me?.guest || me?.hasBoardName) && !me.removed ? me.name : null))
  const openDialog = useDialog()
  // “Not Ana?” would invite whoever has Ana's link to rename her.
  const hasSeat = useBoard(({ viewer }) => Boolean(viewer.seat))
  if (name === null) return null
  return (
    <Button size="small" variant="quiet" className="needs-script" onClick={() => openDialog({ kind: 'name' })}>
      {named && !hasSeat ? (
        <span className="wrap-anywhere">{tRich('Not {name}? Change name', { name: <bdi>{name}</bdi> })}</span>
      ) : (
        t('Change name')
      )}
    </Button>
  )
}

'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { ActButton } from '#components/board/parts/act-button.tsx'
import { Said } from '#components/board/parts/said.tsx'

/** Lets moderators open a closed board again. */
export function Reopen({ className }: { className?: string }): ReactNode {
  const may = useBoard(({ me, view }) => me?.moderator === true && view.deputyId !== me.id && !view.cancelled)
  if (!may) return null
  return (
    <div className={className}>
      <ActButton size="small" variant="secondary" className="needs-script" place="reopen" order={{ type: 'reopen' }}>
        Reopen the board
      </ActButton>
      <Said place="reopen" />
    </div>
  )
}

/** For a closed board whose event is still to come: it was closed early, or the event has moved. */
export function ClosedEarly(): ReactNode {
  const cancelled = useBoard(({ view }) => view.cancelled)
  if (cancelled) return null
  return (
    <div className="board-notice stand-in">
      <p>This event hasn’t started yet, but its board is closed. A moderator can reopen it.</p>
      <Reopen />
    </div>
  )
}

'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { Said } from '#components/board/parts/said.tsx'
import { UndoButton } from '#components/board/stage/undo-button.tsx'
import { actText } from '../live/act-words.ts'
import { runsStage } from '../live/runs.ts'
import { useSecondsTo } from './use-countdown.ts'

/** How long Undo is shown beside the timer. The moderator log offers it for longer. */
const freshMs = 30_000

/** Shows the latest moderator action with an Undo button, to the person who runs the discussion. */
export function UndoLast(): ReactNode {
  const runs = useBoard(runsStage)
  const act = useBoard(({ view, me }) =>
    view.acts.find(({ id, table }) => id === view.undoable && (table || me?.moderator)),
  )
  const text = useBoard(({ index, me }) => (act ? actText(act, index, me?.id) : ''))
  const fresh = useSecondsTo(act && runs ? act.at + freshMs : null) > 0
  if (!runs) return null
  return (
    <>
      {act && fresh ? (
        <p className="undo-last">
          <span dir="auto" className="fact text-muted">
            {text}
          </span>
          <UndoButton actId={act.id} text={text} variant="quiet" />
        </p>
      ) : null}
      <Said place="undo" />
    </>
  )
}

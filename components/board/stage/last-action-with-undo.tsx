'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { mayRunDiscussion } from '#components/board/live/may-run-discussion.ts'
import { logEntryText } from '#components/board/live/moderator-log-texts.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { UndoButton } from './undo-button.tsx'
import { useSecondsUntil } from './use-countdown.ts'

/** How long Undo is shown beside the timer. The moderator log offers it for longer. */
const undoVisibleMs = 30_000

/** Shows the latest moderator action with an Undo button, to the person who runs the discussion. */
export function LastActionWithUndo(): ReactNode {
  const runs = useBoard(mayRunDiscussion)
  const act = useBoard(({ view, me }) =>
    view.acts.find(({ id, table }) => id === view.undoable && (table || me?.moderator)),
  )
  const text = useBoard(({ index, me }) => (act ? logEntryText(act, index, me?.id) : ''))
  const fresh = useSecondsUntil(act && runs ? act.at + undoVisibleMs : null) > 0
  if (!runs) return null
  return (
    <>
      {act && fresh ? (
        <p className="undo-last">
          <span className="fact text-muted">{text}</span>
          <UndoButton actId={act.id} text={text} variant="quiet" />
        </p>
      ) : null}
      <RefusalMessage place="undo" />
    </>
  )
}

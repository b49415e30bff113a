'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { UndoButton } from '#components/board/bar/undo-button.tsx'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { offersUndo } from '#components/board/parts/actions.ts'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { formatLocalTime } from '#lib/time/local-format'
import { localTimeBy } from '#lib/time/local-time'
import { t } from '#lib/translation/t'
import { logEntryText, undoneByText } from './moderator-log-texts.ts'

/** The moderator log, newest first. Everyone can read it. Moderators can undo the latest entry, or a table's latest. */
export function ModeratorLog(): ReactNode {
  const { offsets } = useBoardEvent()
  const acts = useBoard((state) => state.view.acts)
  const undoable = useBoard((state) => state.view.undoable)
  const tables = useBoard((state) => state.view.tables)
  const index = useBoard((state) => state.index)
  const removed = useBoard((state) => state.view.removed)
  const meId = useBoard((state) => state.me?.id)
  const moderator = useBoard((state) => state.me?.moderator === true)
  const hourCycle = useHourCycle()
  const list = useRef<HTMLOListElement>(null)
  // After an undo, the Undo button moves to another entry and loses the focus. Keep the focus in the list.
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when the button has moved
  useEffect(() => {
    if (document.activeElement === document.body) list.current?.focus()
  }, [undoable])
  const people = new Map([...removed.map((person) => [person.id, person] as const), ...index.people])
  const names = { topics: index.topics, people }
  return (
    <>
      {acts.length === 0 ? <p className="text-muted">{t('Nothing yet. What moderators do shows up here.')}</p> : null}
      <ol ref={list} tabIndex={-1} aria-label={t('Newest first')} className="acts">
        {acts.toReversed().map((act) => {
          const text = logEntryText(act, names, meId)
          return (
            <li key={act.id} className={act.undone ? 'undone' : ''}>
              <time dateTime={new Date(act.at).toISOString()} className="fact text-muted">
                {formatLocalTime(localTimeBy(offsets, new Date(act.at)), hourCycle)}
              </time>
              <span className="min-w-0 flex-1 wrap-anywhere">
                {text}
                {act.undone ? <span className="fact text-muted"> · {undoneByText(act, names, meId)}</span> : null}
              </span>
              {moderator &&
              offersUndo(act) &&
              (act.id === undoable || tables?.some((table) => table.undoable === act.id)) ? (
                <UndoButton actId={act.id} text={text} size="small" variant="secondary" place="undo" />
              ) : null}
            </li>
          )
        })}
      </ol>
      <RefusalMessage place="undo" />
    </>
  )
}

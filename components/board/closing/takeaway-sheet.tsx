'use client'

import { Pencil, Trash2 } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { HideItem } from '#components/board/parts/hide-item.tsx'
import { CommandItem, DialogItem } from '#components/board/parts/menu-items.tsx'
import { leavesNotesText } from '#components/board/topics/note-sheet.tsx'
import { NoteText } from '#components/board/topics/topic-note-list.tsx'
import type { Id } from '#domains/board/model/state'
import { t } from '#lib/translation/t'
import { shownTakeawaysOf } from './closed-board.ts'
import { useMayWriteTakeaway } from './closing-round.tsx'

/** A takeaway of the closing round, with all that the viewer can do with it. */
export function TakeawaySheet({ lineId }: { lineId: Id }): ReactNode {
  const takeaway = useBoard((state) => shownTakeawaysOf(state).find(({ id }) => id === lineId))
  const mayChange = useBoard(({ me }) => me?.takeaway?.id === lineId) && !takeaway?.hidden
  const mayWrite = useMayWriteTakeaway()
  const { hasNotes } = useBoardEvent()
  if (!takeaway) return <p>{t('This is no longer on the board.')}</p>

  return (
    <>
      <div className="line">
        <NoteText line={{ ...takeaway, kind: 'note', topicId: '' }} />
      </div>
      <div className="menu-items">
        {mayChange && mayWrite ? (
          <DialogItem icon={Pencil} dialog={{ kind: 'edit-takeaway' }}>
            {t('Edit your takeaway')}
          </DialogItem>
        ) : null}
        {mayChange ? (
          <CommandItem icon={Trash2} command={{ type: 'remove-takeaway' }}>
            {t('Take back')}
          </CommandItem>
        ) : (
          <HideItem what="line" target={takeaway} title={takeaway.text} />
        )}
        {mayChange && hasNotes ? <p className="menu-hint">{leavesNotesText()}</p> : null}
      </div>
    </>
  )
}

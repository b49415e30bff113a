'use client'

import { Pencil, Trash2 } from 'lucide'
import type { ReactNode } from 'react'
import { mayWriteTakeaway } from '#components/board/closing/closed-board.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { DialogRequest } from '#components/board/parts/dialog-context.ts'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { HideItem } from '#components/board/parts/hide-item.tsx'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { DialogItem } from '#components/board/parts/menu-items.tsx'
import { mayWriteNotes } from '#components/board/seat/people.ts'
import type { Id } from '#domains/board/model/state'
import { urlsOfLine } from '#domains/board/view/extract-urls'
import type { LineView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { AddToLibraryLink } from './add-to-library-link.tsx'
import { BoardNoteForm } from './board-note-form.tsx'
import { isOwnLine, mayRemoveLine } from './own-line.ts'
import { NoteText } from './topic-note-list.tsx'

function useNote(lineId: Id): LineView | undefined {
  return useBoard(({ view }) => view.lines.find(({ id }) => id === lineId))
}

/** A note, with all that the viewer can do with it. */
export function NoteSheet({ lineId }: { lineId: Id }): ReactNode {
  const line = useNote(lineId)
  const { pageTime } = useBoardLive()
  const mine = useBoard((state) => line !== undefined && isOwnLine(state, line))
  const author = useBoard(({ index }) => index.people.get(line?.authorId ?? '')?.name)
  const mayWrite = useBoard((state) => mayWriteNotes(state) || mayWriteTakeaway(state, pageTime))
  const mayRemove = useBoard((state) => line !== undefined && mayRemoveLine(state, line, pageTime))
  if (!line) return <p>{t('This is no longer on the board.')}</p>

  return (
    <>
      <div className="line">
        <NoteText line={line} />
        {line.kind === 'action' && author ? (
          <p className="fact mt-1 text-muted">{t('Added by {name}', { name: bidiIsolate(author) })}</p>
        ) : null}
      </div>
      <div className="menu-items">
        {mine && mayWrite && !line.hidden ? (
          <DialogItem
            icon={Pencil}
            dialog={{ kind: 'edit-note', lineId }}
            aria-label={t('Edit: {text}', { text: line.text })}
          >
            {t('Edit')}
          </DialogItem>
        ) : null}
        <HideItem what="line" target={line} title={line.text} />
        {mayRemove ? <RemoveNoteItem line={line} mine={mine} /> : null}
        {line.hidden ? null : <LibrarySuggestion line={line} mine={mine} />}
      </div>
    </>
  )
}

export function EditNoteForm({ lineId, close }: { lineId: Id; close: () => void }): ReactNode {
  const line = useNote(lineId)
  if (!line) return <p>{t('This is no longer on the board.')}</p>

  return <BoardNoteForm topicId={line.topicId} line={line} onDone={close} />
}

function RemoveNoteItem({ line, mine }: { line: LineView; mine: boolean }): ReactNode {
  const author = useBoard(({ index }) => (mine ? '' : (index.people.get(line.authorId ?? '')?.name ?? '')))
  const { hasNotes } = useBoardEvent()
  const question: DialogRequest = {
    kind: 'confirm',
    title: t('Remove this note?'),
    text: hasNotes ? leavesNotesText() : removalText(bidiIsolate(line.text), author),
    choices: [{ yes: t('Remove note'), command: { type: 'remove-line', lineId: line.id } }],
  }
  return (
    <DialogItem icon={Trash2} dialog={question} aria-label={`${t('Remove')}: ${line.text}`}>
      {t('Remove')}…
    </DialogItem>
  )
}

export function leavesNotesText(): string {
  return t('It also goes from the published notes, unless an editor has put it in other words.')
}

function removalText(note: string, author: string): string {
  return author
    ? t('“{note}” by {name} comes off the board and won’t be in the event’s notes.', {
        note,
        name: bidiIsolate(author),
      })
    : t('“{note}” comes off the board and won’t be in the event’s notes.', { note })
}

/** For a note with a link: tells its author that it is suggested for the library, and lets organizers add it. */
function LibrarySuggestion({ line, mine }: { line: LineView; mine: boolean }): ReactNode {
  const organizer = useBoard((state) => state.viewer.organizer === true)
  const [address] = urlsOfLine(line)
  if (!address) return null
  if (!organizer) return mine ? <p className="menu-hint">{t('Suggested for the library')}</p> : null
  return <AddToLibraryLink key={address} address={address} />
}

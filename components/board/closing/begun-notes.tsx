'use client'

import { type FocusEvent, type ReactNode, useId, useLayoutEffect, useRef, useState } from 'react'
import { hasSameJson } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { cardNoteField, mainNoteField } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { focusAtEnd } from '#components/board/parts/focus-fields.ts'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { textOfField, topicOfNote } from '#components/board/texts/text-homes.ts'
import { BoardNoteForm } from '#components/board/topics/board-note-form.tsx'
import { SavedElsewhere } from '#components/board/topics/saved-elsewhere.tsx'
import { Button } from '#components/ui/button.tsx'
import { scrollIntoSight } from '#components/ui/scroll-into-sight.ts'
import type { Id } from '#domains/board/model/state'
import { t } from '#lib/translation/t'
import { useMayWriteTakeaway } from './closing-round.tsx'

type Begun = { field: string; topicId: Id }

/** The note fields in which the viewer has unsent text. Their order stays while someone types. */
function begunNotesOf(state: BoardState): Begun[] {
  const begun = state.texts.flatMap((text) => {
    const { command, field } = text
    if (command.type !== 'add-line' || (field !== mainNoteField && field !== cardNoteField(command.topicId))) return []

    return textOfField(state, field) === text ? { field, topicId: command.topicId } : []
  })

  return begun.toSorted((a, b) => a.field.localeCompare(b.field))
}

/** Lets someone finish the notes that they were typing when the board closed. */
export function BegunNotes(): ReactNode {
  const typed = useBoard(begunNotesOf, hasSameJson)
  // A field stays while it has the focus, also if all its text is deleted.
  const [focused, setFocused] = useState<Begun | null>(null)
  const [savedTo, setSavedTo] = useState<Id | null>(null)
  if (!useMayWriteTakeaway()) return null

  const shown = focused && !typed.some(({ field }) => field === focused.field) ? [...typed, focused] : typed
  return (
    <>
      {shown.map((note) => (
        <BegunNote key={note.field} note={note} onFocusChange={setFocused} onSaved={setSavedTo} />
      ))}
      {savedTo ? (
        // The browser keeps the closing round in its place, which would push this out of sight.
        <div ref={scrollIntoSight} className="basis-full">
          <SavedElsewhere topicId={savedTo} />
        </div>
      ) : null}
    </>
  )
}

type Props = { note: Begun; onFocusChange: (note: Begun | null) => void; onSaved: (topicId: Id) => void }

function BegunNote({ note, onFocusChange, onSaved }: Props): ReactNode {
  const { store, texts } = useBoardLive()
  const title = useBoard((state) => topicOfNote(state, note.topicId)?.title ?? '')
  const section = useRef<HTMLElement>(null)
  const headingId = useId()

  // The field that this one replaces took the focus with it.
  useLayoutEffect(() => {
    if (document.activeElement === document.body) focusAtEnd(section.current?.querySelector('textarea') ?? null)
  }, [])

  function handleBlur({ currentTarget, relatedTarget }: FocusEvent): void {
    if (!currentTarget.contains(relatedTarget)) onFocusChange(null)
  }

  function discard(): void {
    const text = textOfField(store.get(), note.field)
    if (text) texts.forget(text.command.id)
    onFocusChange(null)
  }

  return (
    <section
      ref={section}
      aria-labelledby={headingId}
      data-home="closing-round"
      className="board-notice grid max-w-lg gap-2 text-body"
      onFocus={() => onFocusChange(note)}
      onBlur={handleBlur}
    >
      <div className="flex items-center justify-between gap-2">
        <h2 id={headingId} className="min-w-0 text-body wrap-anywhere">
          {t('Finish your note on “{title}”', { title: bidiIsolate(title) })}
        </h2>
        <Button size="small" variant="quiet" className="shrink-0" onClick={discard}>
          {t('Discard')}
        </Button>
      </div>
      <BoardNoteForm
        topicId={note.topicId}
        isMain={note.field === mainNoteField}
        onDone={() => onFocusChange(null)}
        onSaved={onSaved}
      />
    </section>
  )
}

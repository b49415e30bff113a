'use client'

import { Pencil } from 'lucide'
import { type FormEvent, type ReactNode, useId, useRef, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { cardNoteField, mainNoteField, noteEditField } from '#components/board/live/places.ts'
import { GrowingField } from '#components/board/parts/growing-field.tsx'
import { RefusalText } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { tooLongText } from '#components/board/parts/too-long.ts'
import type { TextDraft } from '#components/board/texts/text-commands.ts'
import { topicOfNote } from '#components/board/texts/text-homes.ts'
import { useTextField } from '#components/board/texts/use-text-field.ts'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import type { Id, LineKind } from '#domains/board/model/state'
import { TEXT_LIMITS } from '#domains/board/model/text-limits'
import type { LineView } from '#domains/board/view/view'
import { findUrls, missingUrlMessage } from '#lib/markdown/urls'
import { t } from '#lib/translation/t'
import { OwnerAndDueDateFields } from './action-owner-and-due.tsx'
import { NoteKindSelect, NoteTopicSelect } from './note-selects.tsx'
import { NoteVisibilityHint } from './note-visibility-hint.tsx'
import { readActionOwnerAndDueDate } from './read-action-owner-and-due.ts'
import { SavedElsewhere } from './saved-elsewhere.tsx'

type Props = {
  topicId: Id
  /** The note to edit. */
  line?: LineView
  /** For the board's main note field, which stays while topics change, and can also write to the previous topic. */
  isMain?: boolean
  /** Called when the text has left the form. */
  onDone?: () => void
  /** Called once the server has the note, also if the form is gone by then. */
  onSaved?: (topicId: Id) => void
}

/** A note as its form has it. It stays with the topic on which it was begun. */
type NoteDraft = { kind: LineKind; text: string; topicId?: Id; ownerId?: Id | null; due?: string | null }

const emptyDraft: NoteDraft = { kind: 'note', text: '' }

/** Adds a note, or edits `line`. */
export function BoardNoteForm({ topicId, line, isMain = false, onDone, onSaved }: Props): ReactNode {
  const { store } = useBoardLive()
  const input = useRef<HTMLTextAreaElement>(null)
  const [draft, setDraft] = useState<NoteDraft>(line ?? emptyDraft)
  const [wasFocused, setFocused] = useState(false)
  const [savedTo, setSavedTo] = useState<{ topicId: Id; shownId: Id } | null>(null)
  const hintId = useId()

  const begunOnId = (draft.text && draft.topicId) || topicId
  const target = useBoard((state) => topicOfNote(state, begunOnId))
  const targetId = target?.id ?? begunOnId
  const read = (): NoteDraft & { topicId: Id } => readBoardNoteForm(input.current?.form ?? undefined, targetId)

  const place = fieldOf(topicId, line, isMain)
  const textField = useTextField({
    field: place,
    prefilled: line && commandOfNote(line, line),
    read: () => commandOfNote(read(), line),
    show(command) {
      const shown = command && 'kind' in command ? command : (line ?? emptyDraft)
      if (input.current) input.current.value = shown.text
      setDraft(shown)
    },
  })

  const refusal = useBoard(({ refusals }) => refusals[place]?.message)
  const error = tooLongText(draft.text, TEXT_LIMITS.note) ?? refusal

  function handleInput(): void {
    setDraft(read())
    textField.write()
  }

  function handleSaved(savedTopicId: Id): void {
    store.announce(t('Note saved.'))
    setSavedTo({ topicId: savedTopicId, shownId: topicId })
    onSaved?.(savedTopicId)
  }

  function send(event: FormEvent): void {
    event.preventDefault()
    const typed = read()
    // The Add button disappears with the text, and the next keys must not become shortcuts.
    input.current?.focus()
    if (!typed.text.trim()) return

    const problem = problemOf(typed)
    if (problem) store.refuse(place, { code: 'invalid', message: problem })
    else textField.send({ onSent: onDone, onSaved: () => handleSaved(typed.topicId) })
  }

  const isInUse = line !== undefined || draft.text !== ''
  return (
    <form
      className={cx('line-form needs-script', (isInUse || wasFocused) && 'in-use')}
      onFocus={() => setFocused(true)}
      noValidate
      onInput={handleInput}
      onSubmit={send}
    >
      <div className="line-field">
        <GrowingField
          ref={input}
          name="text"
          text={draft.text}
          data-key={isMain ? 'line' : undefined}
          placeholder={t('Add a note')}
          aria-label={line ? t('Note') : t('Add a note to {title}', { title: target?.title ?? '' })}
          aria-invalid={error ? true : undefined}
          aria-describedby={hintId}
          defaultValue={line?.text}
        />
        <Icon of={Pencil} size={18} />
      </div>
      {error ? <RefusalText id={hintId}>{error}</RefusalText> : null}
      {isInUse ? (
        <>
          {isMain ? <NoteTopicSelect chosenId={targetId} /> : null}
          <NoteKindSelect kind={draft.kind} />
          {draft.kind === 'action' ? (
            <OwnerAndDueDateFields ownerId={draft.ownerId ?? undefined} due={draft.due ?? undefined} />
          ) : null}
          <SendButton variant="secondary" busy={false}>
            {line ? t('Save') : t('Add')}
          </SendButton>
        </>
      ) : null}
      {savedTo?.shownId === topicId && savedTo.topicId !== topicId ? (
        <SavedElsewhere topicId={savedTo.topicId} />
      ) : null}
      {error ? null : <NoteVisibilityHint id={hintId} hidden={!isInUse} />}
    </form>
  )
}

function fieldOf(topicId: Id, line: LineView | undefined, isMain: boolean): string {
  if (line) return noteEditField(line.id)
  return isMain ? mainNoteField : cardNoteField(topicId)
}

function readBoardNoteForm(form: HTMLFormElement | undefined, topicId: Id): NoteDraft & { topicId: Id } {
  const data = new FormData(form)
  const kind = (data.get('kind') ?? 'note') as LineKind
  return {
    topicId: String(data.get('topicId') ?? topicId),
    kind,
    text: String(data.get('text') ?? ''),
    ...(kind === 'action' && readActionOwnerAndDueDate(data)),
  }
}

function problemOf({ kind, text }: NoteDraft): string | null {
  if (kind === 'link' && findUrls(text).length === 0) return missingUrlMessage()

  return tooLongText(text, TEXT_LIMITS.note)
}

function commandOfNote(note: NoteDraft & { topicId: Id }, line: LineView | undefined): TextDraft {
  // An emptied field must be sent as null, since an edit keeps what it leaves out.
  const { topicId, kind, text, ownerId = null, due = null } = note
  if (line) return { type: 'edit-line', lineId: line.id, kind, text, ownerId, due }

  return { type: 'add-line', topicId, kind, text, ...(ownerId && { ownerId }), ...(due && { due }) }
}

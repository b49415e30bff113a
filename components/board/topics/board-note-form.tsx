'use client'

import { Pencil } from 'lucide'
import { type FormEvent, type ReactNode, useCallback, useEffect, useId, useRef, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { isSavedOrKept } from '#components/board/live/command-outbox.ts'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import { linePlace } from '#components/board/live/places.ts'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { GrowingField } from '#components/board/parts/growing-field.tsx'
import { normalizeNoteInput } from '#components/board/parts/labels-and-formatting.ts'
import { RefusalText } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { tooLongText } from '#components/board/parts/too-long.ts'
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
import { type LineDraft, noteDraftName, useNoteDraft } from './use-note-draft.ts'

type Props = {
  topicId: Id
  /** The note to edit. */
  line?: LineView
  /** For the board's main note field, which stays while topics change, and can also write to the previous topic. */
  isMain?: boolean
  onDone?: () => void
}

const emptyDraft: LineDraft = { kind: 'note', text: '' }

/** Adds a note, or edits `line`. Calls `onDone` once it is saved, or among the refused texts. */
export function BoardNoteForm({ topicId, line, isMain = false, onDone }: Props): ReactNode {
  const { run, store, boardId } = useBoardLive()
  const input = useRef<HTMLTextAreaElement>(null)
  const [draft, setDraft] = useState<LineDraft>(line ?? emptyDraft)
  const [wasFocused, setFocused] = useState(false)
  const [savedTo, setSavedTo] = useState<{ topicId: Id; shownId: Id } | null>(null)
  const hintId = useId()

  const restoreIfEmpty = useCallback((stored: LineDraft) => {
    if (input.current?.value !== '') return

    input.current.value = stored.text
    setDraft(stored)
  }, [])
  const draftName = noteDraftName(isMain ? boardId : topicId)
  const storeDraft = useNoteDraft(line ? null : draftName, restoreIfEmpty)

  // Text may have been typed before the scripts started.
  useEffect(() => setDraft((known) => ({ ...known, text: input.current?.value ?? '' })), [])

  // A note stays with the topic on which it was begun.
  const target = useBoard(({ index }) => index.topics.get(draft.topicId ?? '') ?? index.topics.get(topicId))
  const targetId = target?.id ?? topicId

  const place = line ? linePlace(line.id) : draftName
  const busy = useIsCommandPending(place) && line !== undefined
  const refusal = useBoard(({ refusals }) => refusals[place]?.message)
  const error = tooLongText(draft.text, TEXT_LIMITS.note) ?? refusal

  function save(next: LineDraft): void {
    setDraft(next)
    storeDraft(next)
  }

  function handleInput({ currentTarget }: FormEvent<HTMLFormElement>): void {
    const typed = readBoardNoteForm(currentTarget, targetId)
    const { topicId: _chosen, ...withoutTopic } = typed
    save(typed.text ? typed : withoutTopic)
    store.clearRefusal(place)
  }

  async function send(event: FormEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault()
    const typed = readBoardNoteForm(event.currentTarget, targetId)
    const field = input.current
    // The Add button disappears with the text, and the next keys must not become shortcuts.
    field?.focus()
    if (!field || !typed.text.trim()) return

    const problem = problemOf(typed)
    if (problem) return store.refuse(place, { code: 'invalid', message: problem })

    if (!line) {
      field.value = ''
      save(emptyDraft)
    }

    const outcome = await run(noteCommandOf(typed, line), place)
    if (outcome.ok) {
      store.announce(t('Note saved.'))
      setSavedTo({ topicId: typed.topicId, shownId: topicId })
    }
    if (isSavedOrKept(outcome)) return onDone?.()

    if (!field.isConnected) store.moveRefusalToBoard(place)
    if (field.value === '') storeDraft(typed)
    restoreIfEmpty(typed)
  }

  const isInUse = line !== undefined || draft.text !== ''
  return (
    <form
      className={cx('line-form needs-script', (isInUse || wasFocused) && 'in-use')}
      onFocus={() => setFocused(true)}
      noValidate
      onInput={handleInput}
      onSubmit={(event) => void send(event)}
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
          {draft.kind === 'action' ? <OwnerAndDueDateFields ownerId={draft.ownerId} due={draft.due} /> : null}
          <SendButton variant="secondary" busy={busy}>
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

type TypedNote = LineDraft & { topicId: Id }

function readBoardNoteForm(form: HTMLFormElement, topicId: Id): TypedNote {
  const data = new FormData(form)
  return {
    topicId: String(data.get('topicId') ?? topicId),
    kind: (data.get('kind') ?? 'note') as LineKind,
    text: String(data.get('text')),
    ...readActionOwnerAndDueDate(data),
  }
}

function problemOf({ kind, text }: LineDraft): string | null {
  if (kind === 'link' && findUrls(text).length === 0) return missingUrlMessage()

  return tooLongText(text, TEXT_LIMITS.note)
}

function noteCommandOf({ topicId, kind, text, ...assignment }: TypedNote, line: LineView | undefined): CommandDraft {
  const content = { ...normalizeNoteInput(kind, text), ...assignment }
  if (!line) return { type: 'add-line', topicId, ...content }

  // An emptied field must be sent as null, since an edit keeps what it leaves out.
  return { type: 'edit-line', lineId: line.id, ownerId: null, due: null, ...content }
}

'use client'

import { ChevronDown, TriangleAlert } from 'lucide'
import { type FormEvent, type ReactNode, useCallback, useEffect, useId, useRef, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { normalizeNoteInput, noteKindLabels } from '#components/board/live/labels-and-formatting.ts'
import { linePlace } from '#components/board/live/places.ts'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Id, LineKind } from '#lib/board/model/state'
import type { LineView } from '#lib/board/view/view'
import { findUrls, missingUrlMessage } from '#lib/markdown/urls'
import { t } from '#lib/translation/t'
import { OwnerAndDueDateFields } from './action-owner-and-due.tsx'
import { NoteVisibilityHint } from './note-visibility-hint.tsx'
import { readActionOwnerAndDueDate } from './read-action-owner-and-due.ts'
import { type LineDraft, noteDraftName, useNoteDraft } from './use-note-draft.ts'

type Props = { topicId: Id; title: string; line?: LineView; onDone?: () => void }

/** Adds a note, or edits `line`. Calls `onDone` once it is saved. If saving fails, the text stays in the field. */
export function BoardNoteForm({ topicId, title, line, onDone }: Props): ReactNode {
  const { run, store } = useBoardLive()
  const input = useRef<HTMLInputElement>(null)
  const [refusal, setError] = useState<{ message: string; byBoard: boolean } | null>(null)
  const [kind, setKind] = useState<LineKind>(line?.kind ?? 'note')
  const [assigned, assign] = useState({ ownerId: line?.ownerId, due: line?.due, round: 0 })
  const restoreDraft = useCallback(({ kind, text, ownerId, due }: LineDraft) => {
    const field = input.current
    if (field?.value !== '') return
    field.value = text
    setKind(kind)
    assign(({ round }) => ({ ownerId, due, round: round + 1 }))
  }, [])
  const saveLineDraft = useNoteDraft(line ? null : noteDraftName(topicId), restoreDraft)
  const errorId = useId()
  const editing = line !== undefined
  // Not translated: a key.
  const place = line ? linePlace(line.id) : `lines ${topicId}`
  const busy = useIsCommandPending(place) && editing
  // The store clears a refusal once it no longer applies, and the form's error then disappears too.
  const refusalStillApplies = useBoard((state) => state.refusals[place] !== undefined)
  const error = refusal && (refusalStillApplies || !refusal.byBoard) ? refusal.message : null

  useEffect(() => {
    if (editing) input.current?.focus()
  }, [editing])

  async function send(event: FormEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault()
    const { text: typed, kind, ...assignment } = readBoardNoteForm(event.currentTarget)
    const content = normalizeNoteInput(kind, typed)
    const { text } = content
    if (!text) return
    if (content.kind === 'link' && findUrls(text).length === 0) {
      setError({ message: missingUrlMessage(), byBoard: false })
      store.announce(missingUrlMessage())
      input.current?.focus()
      return
    }
    setError(null)
    const field = input.current
    if (!line) {
      if (field) field.value = ''
      saveLineDraft({ kind, text: '' })
      setKind('note')
      assign(({ round }) => ({ ownerId: undefined, due: undefined, round: round + 1 }))
    }
    const command = line
      ? { type: 'edit-line' as const, lineId: line.id, ...content, ...assignment }
      : { type: 'add-line' as const, topicId, ...content, ...assignment }
    const outcome = await run(command, place)
    if (outcome.ok) {
      onDone?.()
      return
    }
    setError({ message: outcome.refusal.message, byBoard: true })
    if (!input.current) store.moveRefusalToBoard(place)
    if (field?.value !== '') return
    const refused = { kind, text, ...assignment }
    restoreDraft(refused)
    saveLineDraft(refused)
  }

  return (
    <form
      className="line-form needs-script"
      noValidate
      onInput={(event) => saveLineDraft(readBoardNoteForm(event.currentTarget))}
      onSubmit={(event) => void send(event)}
    >
      <input
        ref={input}
        name="text"
        dir="auto"
        className="input"
        maxLength={500}
        autoComplete="off"
        enterKeyHint="send"
        data-key={line ? undefined : 'line'}
        placeholder={line ? undefined : t('Add a note')}
        aria-label={line ? t('Note') : t('Add a note to {title}', { title })}
        aria-invalid={error ? true : undefined}
        aria-describedby={error ? errorId : line ? undefined : `${errorId}-readers`}
        defaultValue={line?.text}
        onKeyDown={(event) => {
          if (event.key === 'Escape' && line) onDone?.()
        }}
      />
      <span className="select">
        <select
          name="kind"
          aria-label={t('Kind of note')}
          className="input"
          value={kind}
          onChange={(event) => setKind(event.target.value as LineKind)}
        >
          {Object.entries(noteKindLabels()).map(([one, label]) => (
            <option key={one} value={one}>
              {label}
            </option>
          ))}
        </select>
        <Icon of={ChevronDown} />
      </span>
      <SendButton variant="secondary" busy={busy}>
        {line ? t('Save') : t('Add')}
      </SendButton>
      {kind === 'action' ? (
        <OwnerAndDueDateFields key={assigned.round} ownerId={assigned.ownerId} due={assigned.due} />
      ) : null}
      {line ? null : <NoteVisibilityHint id={`${errorId}-readers`} />}
      {error ? (
        <p id={errorId} className="refusal">
          <Icon of={TriangleAlert} />
          <span>{error}</span>
        </p>
      ) : null}
    </form>
  )
}

function readBoardNoteForm(form: HTMLFormElement): LineDraft {
  const data = new FormData(form)
  return { kind: data.get('kind') as LineKind, text: String(data.get('text')), ...readActionOwnerAndDueDate(data) }
}

'use client'

import { type FormEvent, type ReactNode, useId, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { submitOnEnter } from '#components/board/parts/growing-field.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { tooLongText } from '#components/board/parts/too-long.ts'
import { useDraft } from '#components/board/parts/use-draft.ts'
import { NoteVisibilityHint } from '#components/board/topics/note-visibility-hint.tsx'
import { TEXT_LIMITS } from '#domains/board/model/text-limits'
import { t } from '#lib/translation/t'

export const takeawayErrorKey = 'takeaway'

/** The form that adds the viewer's takeaway, or edits the `saved` one. If saving fails, the text stays in the field. */
export function TakeawayForm({ saved, onDone }: { saved?: string; onDone?: () => void }): ReactNode {
  const { run, store, boardId } = useBoardLive()
  const field = useRef<HTMLTextAreaElement>(null)
  const isEditing = saved !== undefined
  // Not translated: a key.
  const saveDraft = useDraft(isEditing ? null : `takeaway ${boardId}`, field)
  const busy = useIsCommandPending(takeawayErrorKey)
  const isMainButton = !useBoard(({ viewer }) => viewer.writesNotes) || isEditing
  const hintId = useId()

  async function send(event: FormEvent): Promise<void> {
    event.preventDefault()
    const text = field.current?.value.replace(/\s+/g, ' ').trim()
    if (!text) return field.current?.focus()

    const tooLong = tooLongText(text, TEXT_LIMITS.note)
    if (tooLong) return store.refuse(takeawayErrorKey, { code: 'invalid', message: tooLong })
    if (!(await run({ type: 'set-takeaway', text }, takeawayErrorKey)).ok) return

    saveDraft('')
    onDone?.()
  }

  return (
    <form className="takeaway-form needs-script" onSubmit={(event) => void send(event)}>
      <div className="takeaway-field">
        <textarea
          ref={field}
          dir="auto"
          className="input"
          rows={1}
          enterKeyHint="send"
          placeholder={t('One sentence on the whole hour')}
          aria-label={t('What’s your takeaway?')}
          aria-describedby={hintId}
          defaultValue={saved}
          onInput={(event) => saveDraft(event.currentTarget.value)}
          onKeyDown={submitOnEnter}
        />
        <SendButton busy={busy} variant={isMainButton ? 'primary' : 'secondary'}>
          {isEditing ? t('Save takeaway') : t('Add takeaway')}
        </SendButton>
      </div>
      {isEditing ? <RefusalMessage place={takeawayErrorKey} /> : null}
      <NoteVisibilityHint id={hintId} />
    </form>
  )
}

'use client'

import { type FormEvent, type ReactNode, useId, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { isSavedOrKept } from '#components/board/live/command-outbox.ts'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { submitOnEnter } from '#components/board/parts/growing-field.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { tooLongText } from '#components/board/parts/too-long.ts'
import { NoteVisibilityHint } from '#components/board/topics/note-visibility-hint.tsx'
import { TEXT_LIMITS } from '#domains/board/model/text-limits'
import { t } from '#lib/translation/t'

const takeawayErrorKey = 'takeaway'

/** The form that edits the viewer's takeaway. */
export function EditTakeawayForm({ close }: { close: () => void }): ReactNode {
  const saved = useBoard(({ me }) => me?.takeaway?.text ?? '')
  const { run, store } = useBoardLive()
  const field = useRef<HTMLTextAreaElement>(null)
  const busy = useIsCommandPending(takeawayErrorKey)
  const hintId = useId()

  async function send(event: FormEvent): Promise<void> {
    event.preventDefault()
    const text = field.current?.value.replace(/\s+/g, ' ').trim()
    if (!text) return field.current?.focus()

    const tooLong = tooLongText(text, TEXT_LIMITS.note)
    if (tooLong) return store.refuse(takeawayErrorKey, { code: 'invalid', message: tooLong })
    if (isSavedOrKept(await run({ type: 'set-takeaway', text }, takeawayErrorKey))) close()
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
          onKeyDown={submitOnEnter}
        />
        <SendButton busy={busy}>{t('Save takeaway')}</SendButton>
      </div>
      <RefusalMessage place={takeawayErrorKey} />
      <NoteVisibilityHint id={hintId} />
    </form>
  )
}

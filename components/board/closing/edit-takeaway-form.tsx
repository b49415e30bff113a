'use client'

import { type FormEvent, type ReactNode, useId, useRef, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { takeawayEditField } from '#components/board/live/places.ts'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { submitOnEnter } from '#components/board/parts/growing-field.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { tooLongText } from '#components/board/parts/too-long.ts'
import { sentenceOf } from '#components/board/texts/text-commands.ts'
import { useTextField } from '#components/board/texts/use-text-field.ts'
import { NoteVisibilityHint } from '#components/board/topics/note-visibility-hint.tsx'
import { TEXT_LIMITS } from '#domains/board/model/text-limits'
import { t } from '#lib/translation/t'

/** The form that edits the viewer's takeaway. */
export function EditTakeawayForm({ close }: { close: () => void }): ReactNode {
  const { store } = useBoardLive()
  const [saved] = useState(() => store.get().me?.takeaway?.text ?? '')
  const field = useRef<HTMLTextAreaElement>(null)
  const hintId = useId()
  const { hasNotes } = useBoardEvent()

  const read = (): string => field.current?.value.replace(/\s+/g, ' ') ?? ''
  const textField = useTextField({
    field: takeawayEditField,
    prefilled: { type: 'set-takeaway', text: saved },
    read: () => ({ type: 'set-takeaway', text: read() }),
    show(command) {
      if (field.current) field.current.value = sentenceOf(command) ?? saved
    },
  })

  function send(event: FormEvent): void {
    event.preventDefault()
    const tooLong = tooLongText(read(), TEXT_LIMITS.note)

    if (!read().trim()) field.current?.focus()
    else if (tooLong) store.refuse(takeawayEditField, { code: 'invalid', message: tooLong })
    else textField.send({ onSent: close })
  }

  return (
    <form className="takeaway-form needs-script" onInput={textField.write} onSubmit={send}>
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
        <SendButton busy={false}>{t('Save takeaway')}</SendButton>
      </div>
      <RefusalMessage place={takeawayEditField} />
      <NoteVisibilityHint id={hintId} />
      {hasNotes ? (
        <p className="text-fine text-muted">{t('If the published notes have it, you can only take it back.')}</p>
      ) : null}
    </form>
  )
}

'use client'

import { type FormEvent, type ReactNode, useEffect, useId, useRef } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { useDraft } from '#components/board/parts/use-draft.ts'
import { NoteVisibilityHint } from '#components/board/topics/note-visibility-hint.tsx'
import { submitOnEnter } from '#components/board/topics/topic-title-field.tsx'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

export const takeawayErrorKey = 'takeaway'

/** The form that adds the viewer's takeaway, or edits the `saved` one. If saving fails, the text stays in the field. */
export function TakeawayForm({ saved, onDone }: { saved?: string | undefined; onDone: () => void }): ReactNode {
  const { run, boardId } = useBoardLive()
  const field = useRef<HTMLTextAreaElement>(null)
  // Not translated: a key.
  const saveDraft = useDraft(saved === undefined ? `takeaway ${boardId}` : null, field)
  const busy = useIsCommandPending(takeawayErrorKey)
  const id = useId()
  const editing = saved !== undefined

  useEffect(() => {
    if (editing) field.current?.focus()
  }, [editing])

  async function send(event: FormEvent): Promise<void> {
    event.preventDefault()
    const text = field.current?.value.replace(/\s+/g, ' ').trim()
    if (!text) return field.current?.focus()
    if (!(await run({ type: 'set-takeaway', text }, takeawayErrorKey)).ok) return
    saveDraft('')
    onDone()
  }

  return (
    <form className="takeaway-form" onSubmit={(event) => void send(event)}>
      <div className="col-span-full">
        <label htmlFor={id} className="text-lead font-semibold">
          {t('What’s your takeaway?')}
        </label>
        <p className="text-muted">{t('One sentence that you want to remember.')}</p>
      </div>
      <textarea
        ref={field}
        id={id}
        dir="auto"
        className="input"
        rows={2}
        maxLength={500}
        enterKeyHint="send"
        aria-describedby={`${id}-readers`}
        defaultValue={saved}
        onInput={(event) => saveDraft(event.currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key === 'Escape' && editing) onDone()
          submitOnEnter(event)
        }}
      />
      <div className="flex flex-wrap gap-2">
        <SendButton busy={busy}>{editing ? t('Save takeaway') : t('Add takeaway')}</SendButton>
        {editing ? (
          <Button variant="quiet" onClick={onDone}>
            {t('Cancel')}
          </Button>
        ) : null}
      </div>
      <NoteVisibilityHint id={`${id}-readers`} />
    </form>
  )
}

'use client'

import { type FormEvent, type ReactNode, useState } from 'react'
import { mayWriteTakeaway } from '#components/board/closing/closed-board.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { isSavedOrKept } from '#components/board/live/command-outbox.ts'
import { boardPlace } from '#components/board/live/places.ts'
import { focusAtEnd } from '#components/board/parts/focus-fields.ts'
import { GrowingField } from '#components/board/parts/growing-field.tsx'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { mayWriteNotes } from '#components/board/seat/people.ts'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'
import { BoardNoteForm } from './board-note-form.tsx'
import { type LineDraft, noteDraftName, useNoteDraft } from './use-note-draft.ts'

/** Shows a note that was still being typed when the discussion ended and its field disappeared. */
export function UnsentNote(): ReactNode {
  const { boardId, pageTime } = useBoardLive()
  const [draft, setDraft] = useState<LineDraft | null>(null)
  const storeDraft = useNoteDraft(noteDraftName(boardId), setDraft)
  const topic = useBoard(({ index }) => index.topics.get(draft?.topicId ?? ''))
  const mayWrite = useBoard(mayWriteNotes)
  const lacksTakeaway = useBoard((state) => mayWriteTakeaway(state, pageTime) && !state.me?.takeaway)
  if (!draft || !topic) return null

  function discard(): void {
    storeDraft({ kind: 'note', text: '' })
    setDraft(null)
  }

  const title = bidiIsolate(topic.title)
  return (
    <section aria-labelledby="unsent-note" className="board-notice unsent-note">
      <h2 id="unsent-note" dir="auto" className="text-lead">
        {mayWrite
          ? t('Your note on “{title}” isn’t posted yet', { title })
          : t('Your note on “{title}” wasn’t posted', { title })}
      </h2>
      {mayWrite ? <BoardNoteForm topicId={topic.id} isMain onDone={discard} /> : null}
      {lacksTakeaway ? <PostAsTakeawayForm begun={draft.text} onPosted={discard} /> : null}
      {mayWrite || lacksTakeaway ? null : <p dir="auto">{draft.text}</p>}
      <Button size="small" variant="quiet" onClick={discard}>
        {t('Discard')}
      </Button>
    </section>
  )
}

/** Lets the writer finish the sentence that the closing interrupted. */
function PostAsTakeawayForm({ begun, onPosted }: { begun: string; onPosted: () => void }): ReactNode {
  const { run } = useBoardLive()
  const [text, setText] = useState(begun)

  async function post(event: FormEvent): Promise<void> {
    event.preventDefault()
    if (isSavedOrKept(await run({ type: 'set-takeaway', text }, boardPlace))) onPosted()
  }

  return (
    <form
      className="grid w-full max-w-[36rem] gap-2"
      onInput={({ currentTarget }) => setText(String(new FormData(currentTarget).get('text')))}
      onSubmit={(event) => void post(event)}
    >
      <GrowingField ref={focusAtEnd} name="text" text={text} defaultValue={begun} aria-label={t('Takeaway')} required />
      <Button type="submit" size="small" variant="secondary" className="justify-self-start">
        {t('Post as my takeaway')}
      </Button>
    </form>
  )
}

'use client'

import { type ReactNode, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { mayWriteTakeaway } from '#components/board/live/closed-board.ts'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { mayWriteNotes } from '#components/board/live/people.ts'
import { boardPlace } from '#components/board/live/places.ts'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'
import { BoardNoteForm } from './board-note-form.tsx'
import { type LineDraft, noteDraftName, useNoteDraft } from './use-note-draft.ts'

/** Shows a note that was still being typed when the discussion ended and its field disappeared. */
export function UnsentNote(): ReactNode {
  const { boardId, run, pageTime } = useBoardLive()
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

  async function postAsTakeaway(text: string): Promise<void> {
    if ((await run({ type: 'set-takeaway', text }, boardPlace)).ok) discard()
  }

  const title = bidiIsolate(topic.title)
  return (
    <section aria-labelledby="unsent-note" className="board-notice unsent-note">
      <h2 id="unsent-note" dir="auto" className="text-lead">
        {mayWrite
          ? t('Your note on “{title}” isn’t posted yet', { title })
          : t('Your note on “{title}” wasn’t posted', { title })}
      </h2>
      {mayWrite ? <BoardNoteForm topicId={topic.id} isMain onDone={discard} /> : <p dir="auto">{draft.text}</p>}
      <div className="flex flex-wrap gap-2">
        {lacksTakeaway ? (
          <Button size="small" variant="secondary" onClick={() => void postAsTakeaway(draft.text)}>
            {t('Post as my takeaway')}
          </Button>
        ) : null}
        <Button size="small" variant="quiet" onClick={discard}>
          {t('Discard')}
        </Button>
      </div>
    </section>
  )
}

'use client'

import { type ReactNode, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { mayWriteNotes } from '#components/board/live/people.ts'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'
import { BoardNoteForm } from './board-note-form.tsx'
import { type LineDraft, noteDraftName, useNoteDraft } from './use-note-draft.ts'

/** Shows a note that was still being typed when the discussion ended and its field disappeared. */
export function UnsentNote(): ReactNode {
  const { boardId } = useBoardLive()
  const [draft, setDraft] = useState<LineDraft | null>(null)
  const storeDraft = useNoteDraft(noteDraftName(boardId), setDraft)
  const topic = useBoard(({ index }) => index.topics.get(draft?.topicId ?? ''))
  const mayWrite = useBoard(mayWriteNotes)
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
      {mayWrite ? <BoardNoteForm topicId={topic.id} isMain onDone={discard} /> : <p dir="auto">{draft.text}</p>}
      <Button size="small" variant="quiet" onClick={discard}>
        {t('Discard')}
      </Button>
    </section>
  )
}

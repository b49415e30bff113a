'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { isThumbMissing } from '#components/board/live/thumb-vote-state.ts'
import { BoardNoteForm } from '#components/board/topics/board-note-form.tsx'
import { TopicNoteList } from '#components/board/topics/topic-note-list.tsx'
import { Button } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'
import { PrivateNotesNotice } from './private-notes-notice.tsx'
import { TimeLeft } from './time-left.tsx'

const sectionId = 'stage-notes'

/** The current topic's notes, beside its timer. The input and the newest note come first, so that both stay visible. */
export function CurrentTopicNotes(): ReactNode {
  const topicId = useBoard(({ view }) => view.current?.topicId ?? '')
  const title = useBoard(({ index }) => index.topics.get(topicId)?.title)
  const count = useBoard(({ index }) => index.linesOf.get(topicId)?.length ?? 0)
  const withheld = useBoard(({ view }) => view.notesWithheld)
  const mayWrite = useBoard(({ me }) => me !== null && !me.removed) && !withheld
  const owesThumb = useBoard(isThumbMissing)
  if (title === undefined) return null
  return (
    <Card
      key={topicId}
      as="section"
      size="small"
      id={sectionId}
      aria-labelledby="notes-title"
      data-home="stage"
      className="stage-notes"
    >
      <div className="notes-head">
        <h2 id="notes-title">{t('Notes')}</h2>
        {/* Repeats the topic and the timer, because a phone's keyboard pushes both off the screen. */}
        <span
          aria-hidden="true"
          dir={directionOf(title ?? '')}
          className="notes-topic fact text-muted"
          data-title={title}
        />
        <TimeLeft />
      </div>
      {mayWrite ? <BoardNoteForm topicId={topicId} title={title} /> : null}
      {owesThumb ? <p className="note-vote-hint fact">{t('Time’s up. To vote, press Esc, then 1, 2 or 3.')}</p> : null}
      {withheld ? <PrivateNotesNotice /> : null}
      {count === 0 && !withheld ? (
        <p className="text-muted">
          {mayWrite ? t('Worth remembering? Add a note, a takeaway, or a decision.') : t('No notes yet.')}
        </p>
      ) : null}
      <TopicNoteList topicId={topicId} title={title} bare latestFirst />
    </Card>
  )
}

/** On phones: focuses the note field, or sends the note if the field has text. CSS shows the matching label. */
export function WriteOrSendNoteButton(): ReactNode {
  return (
    <Button
      size="small"
      className="note-button"
      // Keep the focus in the field, so that the phone's keyboard stays open.
      onMouseDown={(event) => event.preventDefault()}
      onClick={focusOrSendNote}
    >
      <span>{t('Add a note')}</span>
      <span>{t('Send note')}</span>
    </Button>
  )
}

function focusOrSendNote(): void {
  const section = document.getElementById(sectionId)
  const field = section?.querySelector<HTMLElement>('[data-key="line"]')
  if (field !== document.activeElement) section?.scrollIntoView({ behavior: 'instant' })
  // Focus synchronously during the tap, or an iPhone does not open its keyboard.
  field?.focus()
  field?.closest('form')?.requestSubmit()
}

'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { NotesWithheld } from '#components/board/stage/notes-withheld.tsx'
import { LineForm } from '#components/board/topics/line-form.tsx'
import { TopicLines } from '#components/board/topics/lines.tsx'
import { Button } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'

const sectionId = 'stage-notes'

/** The notes of the current topic, beside its timer. The field comes first and the latest note next, so both stay in sight. */
export function StageNotes(): ReactNode {
  const topicId = useBoard(({ view }) => view.current?.topicId ?? '')
  const title = useBoard(({ index }) => index.topics.get(topicId)?.title)
  const count = useBoard(({ index }) => index.linesOf.get(topicId)?.length ?? 0)
  const withheld = useBoard(({ view }) => view.notesWithheld)
  const mayWrite = useBoard(({ me }) => me !== null && !me.removed) && !withheld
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
      <h2 id="notes-title">Notes</h2>
      {mayWrite ? <LineForm topicId={topicId} title={title} /> : null}
      {withheld ? <NotesWithheld /> : null}
      {count === 0 && !withheld ? (
        <p className="text-muted">
          {mayWrite ? 'Worth remembering? Add a note, a takeaway, or a decision.' : 'No notes yet.'}
        </p>
      ) : null}
      <TopicLines topicId={topicId} title={title} bare latestFirst />
    </Card>
  )
}

/** Leads to the field from the bottom of a phone's screen. */
export function NoteButton(): ReactNode {
  return (
    <Button size="small" className="note-button" onClick={goToField}>
      Add a note
    </Button>
  )
}

function goToField(): void {
  const section = document.getElementById(sectionId)
  section?.scrollIntoView({ behavior: 'instant' })
  // During the tap, or an iPhone does not open its keyboard.
  section?.querySelector<HTMLInputElement>('[data-key="line"]')?.focus()
}

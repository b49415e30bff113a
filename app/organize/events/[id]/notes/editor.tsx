import type { ReactNode } from 'react'
import { NotesForm } from '#components/notes/notes-form.tsx'
import { eventIsDraftText, readersOfSaveText } from '#components/notes/notes-readers-text.ts'
import { StopSharingForm, UnpublishForm } from '#components/notes/review/take-back.tsx'
import { emailsAfterSaveText } from '#components/notes/scheduled-emails-text.ts'
import { stopSharing, unpublish, writeNotes } from './actions.ts'
import type { NotesPageData, PageProp } from './load-started-notes.ts'

export function Editor({ page }: PageProp): ReactNode {
  const { actor, loaded, event, notes, history, record } = page
  const { board, missing, came } = loaded

  return (
    <>
      <NotesForm
        {...{ notes, board, missing, history, came, record }}
        who={actor.id}
        action={writeNotes}
        eventId={event.id}
        effects={effectsOfSave(page)}
      />
      <TakeBack page={page} />
    </>
  )
}

function effectsOfSave(page: NotesPageData): string | null {
  const { notes, emails, record, membersOnly } = page
  if (notes.visibility === 'draft' || !emails) return null

  const readers = record?.eventIsDraft ? eventIsDraftText() : readersOfSaveText(notes.visibility, membersOnly)
  return `${readers} ${emailsAfterSaveText(emails, page)}`
}

/** Unsaved text keeps its author from the review, but mustn't keep them from taking the notes back. */
function TakeBack({ page: { event, notes, history, isPublished } }: PageProp): ReactNode {
  if (!history.resumed || notes.visibility === 'draft') return null

  return isPublished ? (
    <UnpublishForm eventId={event.id} readersKey={notes.readersKey} action={unpublish} />
  ) : (
    <StopSharingForm eventId={event.id} readersKey={notes.readersKey} action={stopSharing} />
  )
}

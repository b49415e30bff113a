import type { ReactNode } from 'react'
import { ActionForm } from '#components/desk/action-form.tsx'
import { NotesForm } from '#components/notes/notes-form.tsx'
import { Empty } from '#components/ui/empty.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { BoardRecord } from '#lib/notes/board-privacy'
import type { DeskNotes } from '#lib/notes/view'
import { paths } from '#lib/paths'
import type { TextHistory } from '#lib/site/versions/view'
import type { FormAction } from '../desk/form-state.ts'
import type { TextFormAction } from '../editor/text-state.ts'

/** The notes of an event for editing. */
export function NotesDesk({
  who,
  desk,
  history,
  record = null,
  write,
  begin,
  thanks = 0,
  isOver = true,
}: {
  /** The id of the signed-in person, for the draft. */
  who: string
  desk: DeskNotes
  history: TextHistory
  record?: BoardRecord | null
  write: TextFormAction
  begin: FormAction
  /** How many guests get the notes by email when they are published. */
  thanks?: number
  /** Whether the event has ended. The email waits for that. */
  isOver?: boolean
}): ReactNode {
  const { event, notes, mayPublish } = desk
  if (!notes) return <NotBegun desk={desk} begin={begin} />
  if (!mayPublish && notes.status === 'published')
    return <Notice title="These notes are published.">Only an organizer can change them now.</Notice>
  return (
    <NotesForm {...{ who, notes, history, record, mayPublish }} action={write} eventId={event.id} came={desk.came}>
      {thanks > 0 && mayPublish && (notes.status === 'draft' || !isOver) ? (
        <p className="text-muted">
          {notes.status === 'draft' ? 'When you publish, we’ll' : 'We’ll'} email the notes to the{' '}
          {thanks === 1 ? 'guest' : `${thanks} guests`} who had a seat or came
          {isOver ? '' : ', once the event is over'}.{' '}
          <TextLink href={paths.organizeMessages(event.id)}>Turn that off</TextLink>
        </p>
      ) : null}
    </NotesForm>
  )
}

function NotBegun({ desk, begin }: { desk: DeskNotes; begin: FormAction }): ReactNode {
  const { event, board, notYet } = desk
  if (notYet) return <Empty>{notYet}</Empty>
  const words =
    board === 'closed'
      ? 'The board is closed. Use its topics and notes as your first draft.'
      : 'No notes yet. You can write them without a board, too.'
  return (
    <Empty
      action={
        <ActionForm action={begin} fields={{ eventId: event.id }} className="grid gap-4">
          <SubmitButton>{board === 'closed' ? 'Create a draft' : 'Start the notes'}</SubmitButton>
        </ActionForm>
      }
    >
      {words}
    </Empty>
  )
}

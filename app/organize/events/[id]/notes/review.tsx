import { Pencil } from 'lucide'
import type { ReactNode } from 'react'
import { notesToFormValues } from '#components/notes/notes-form-values.ts'
import { NotesDocument } from '#components/notes/review/notes-document.tsx'
import { OrganizersOnlyNotice } from '#components/notes/review/organizers-only-notice.tsx'
import { ReviewWarnings } from '#components/notes/review/review-warnings.tsx'
import { UnsavedNotes } from '#components/notes/review/unsaved-notes.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { getNotesTextForReaders } from '#domains/notes/queries-text-for-readers'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import type { PageProp } from './load-started-notes.ts'
import { Decision, Menu, Recap, Result } from './organizer-parts.tsx'

/** The notes as readers get them, below their warnings and what this person can do about them. */
export async function Review({ page, isRecapOpen }: PageProp & { isRecapOpen: boolean }): Promise<ReactNode> {
  const { loaded, event, notes, record, mayEdit } = page
  const { tree, others } = await getNotesTextForReaders({ ...notes, event })
  const isDraft = notes.visibility === 'draft'
  const unsaved = (
    <UnsavedNotes
      who={page.actor.id}
      eventId={event.id}
      mayEdit={mayEdit}
      saved={notesToFormValues(notes)}
      autosaved={page.history.resumed?.markdown}
    />
  )

  return (
    <>
      {mayEdit ? <ReviewWarnings {...{ loaded, notes, record }} /> : null}
      {mayEdit ? unsaved : null}
      {isDraft ? <Decision page={page} /> : <Result page={page} />}
      {mayEdit ? null : <OrganizersOnlyNotice isShared={notes.visibility === 'shared'} />}
      {mayEdit ? null : unsaved}
      <NotesDocument
        title={event.title}
        extras={notes.extras}
        text={{ tree, others }}
        hadClosingRound={loaded.board === 'closed'}
      >
        {loaded.mayPublish || !isDraft ? null : (
          <p className="flex-1 text-fine text-muted">{t('This is a draft. An organizer decides who can read it.')}</p>
        )}
        {mayEdit ? (
          <ButtonLink
            href={paths.organizeNotesEditor(event.id)}
            variant={loaded.mayPublish ? 'secondary' : 'primary'}
            size="small"
          >
            <Icon of={Pencil} />
            {t('Edit notes')}
          </ButtonLink>
        ) : null}
        {isDraft ? null : <Menu page={page} />}
      </NotesDocument>
      <Recap page={page} isOpen={isRecapOpen} />
    </>
  )
}

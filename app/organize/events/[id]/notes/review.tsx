import { Pencil } from 'lucide'
import type { ReactNode } from 'react'
import { ResetOnSave } from '#components/editor/reset-on-save.tsx'
import { notesToFormValues } from '#components/notes/notes-form-values.ts'
import { NamesAndDetailsWarnings } from '#components/notes/notes-warnings.tsx'
import type { TopicTools } from '#components/notes/rendered-event-notes.tsx'
import { NewLinks } from '#components/notes/review/new-links.tsx'
import { NotesDocument } from '#components/notes/review/notes-document.tsx'
import { OrganizersOnlyNotice } from '#components/notes/review/organizers-only-notice.tsx'
import { ReviewBar } from '#components/notes/review/review-bar.tsx'
import { ReviewDrafts } from '#components/notes/review/review-drafts.tsx'
import { takeawayFieldOf, textFieldOf } from '#components/notes/review/topic-fields.ts'
import { EditTopicLink, TakeawayForm, TopicForm } from '#components/notes/review/topic-forms.tsx'
import { UnsavedNotes } from '#components/notes/review/unsaved-notes.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { type EditableTopic, editableTopicsOf } from '#domains/notes/editing/topic-edits'
import { getLinksOfNotes } from '#domains/notes/links-for-library'
import { getNotesTextForReaders } from '#domains/notes/queries-text-for-readers'
import { topicTitlesOf } from '#domains/notes/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { addLink, writeTopic } from './actions.ts'
import { barItemsOf } from './bar-items.ts'
import type { NotesPageData, PageProp } from './load-started-notes.ts'
import { asksForReaders, Decision, Menu, Recap, Result } from './organizer-parts.tsx'

type Props = PageProp & { query: Record<string, string | string[] | undefined>; warnings: ReactNode }

/** The notes as readers get them, with the means to mend them. A draft's warnings and choice of readers follow. */
export async function Review({ page, query, warnings }: Props): Promise<ReactNode> {
  const { actor, loaded, event, notes, record, mayEdit, isPublished } = page
  const { tree, others } = await getNotesTextForReaders({ ...notes, event })
  const links = isPublished ? await getLinksOfNotes(actor, event.id) : []
  const isDraft = notes.visibility === 'draft'
  const saved = notesToFormValues(notes)

  // If an earlier release stored the page with other topics, Edit would open the wrong one.
  const found = mayEdit ? editableTopicsOf(notes) : []
  const topics = found.length === topicTitlesOf(tree).length ? found : []
  const opened = topics.find(({ id }) => id === query.topic)

  const allWarnings = (
    <div id="warnings" className="notes-warnings">
      {warnings}
      {mayEdit ? <NamesAndDetailsWarnings values={saved} record={record} /> : null}
    </div>
  )

  return (
    <ReviewDrafts
      who={actor.id}
      eventId={event.id}
      fieldIds={topics.flatMap(fieldIdsOf)}
      openedIds={opened ? [textFieldOf(opened.id)] : []}
      versionIds={page.history.versions.map(({ id }) => id)}
    >
      {isDraft ? null : allWarnings}
      <div data-reaches-readers className="empty:hidden">
        <ResetOnSave at={query.at}>{isDraft ? null : <Result page={page} />}</ResetOnSave>
      </div>
      {mayEdit ? null : <OrganizersOnlyNotice isShared={notes.visibility === 'shared'} />}
      <UnsavedNotes
        {...{ mayEdit, saved }}
        who={actor.id}
        eventId={event.id}
        autosaved={page.history.resumed?.markdown}
      />
      <NotesDocument
        title={event.title}
        extras={notes.extras}
        text={{ tree, others, tools: topics.map((topic) => toolsOf(page, topic)) }}
        hadClosingRound={loaded.board === 'closed'}
        bar={
          mayEdit ? (
            <ReviewBar items={barItemsOf(page, topics, links.length)} leadsToReaders={asksForReaders(page)}>
              {isDraft ? null : <WholeNotesButtons page={page} at={query.at} />}
            </ReviewBar>
          ) : null
        }
      >
        {isDraft ? <WholeNotesButtons page={page} at={query.at} /> : null}
        {isDraft ? allWarnings : null}
        <ResetOnSave at={query.at}>
          <Decision page={page} done={query.done} />
        </ResetOnSave>
        <NewLinks eventId={event.id} links={links} add={addLink} />
      </NotesDocument>
      <Recap page={page} isOpen={Boolean(query.post)} />
    </ReviewDrafts>
  )
}

const fieldIdsOf = ({ id, hasTakeaway }: EditableTopic) => [
  textFieldOf(id),
  ...(hasTakeaway ? [] : [takeawayFieldOf(id)]),
]

function toolsOf({ event, notes }: NotesPageData, { id, title, text, hasTakeaway }: EditableTopic): TopicTools {
  const place = { eventId: event.id, topicId: id, seen: notes.visibility, revision: String(notes.revision) }
  const props = { place, title }

  return {
    id,
    edit: <EditTopicLink {...props} />,
    takeaway: hasTakeaway ? null : <TakeawayForm key={takeawayFieldOf(id)} {...props} action={writeTopic} />,
    form: <TopicForm key={textFieldOf(id)} {...props} text={text} action={writeTopic} />,
  }
}

function WholeNotesButtons({ page, at }: PageProp & { at: Props['query'][string] }): ReactNode {
  const { loaded, event, notes } = page

  return (
    <div data-reaches-readers className="flex flex-wrap items-center gap-2">
      <ButtonLink
        href={paths.organizeNotesEditor(event.id)}
        variant={loaded.mayPublish ? 'secondary' : 'primary'}
        size="small"
      >
        <Icon of={Pencil} />
        {t('Edit notes')}
      </ButtonLink>
      {loaded.mayPublish ? null : (
        <p className="text-fine text-muted">{t('This is a draft. An organizer decides who can read it.')}</p>
      )}
      <ResetOnSave at={at}>{notes.visibility === 'draft' ? null : <Menu page={page} />}</ResetOnSave>
    </div>
  )
}

import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import { cache, type ReactNode } from 'react'
import { notFoundPage } from '#app/guard'
import { EventDateTime } from '#components/events/event-date-time.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { escapeTitle, linkPreviewMetadata } from '#components/layout/title-and-preview-metadata.ts'
import { NotesPhotos } from '#components/notes/notes-photos.tsx'
import { NotesSidebar } from '#components/notes/notes-sidebar.tsx'
import { RenderedEventNotes } from '#components/notes/rendered-event-notes.tsx'
import { BacklinkSection } from '#components/resources/backlinks.tsx'
import { BackLink } from '#components/ui/back-link.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SharePrompt } from '#components/ui/share-prompt.tsx'
import { getPrivacy } from '#lib/board/privacy'
import { getDiscussedTopics } from '#lib/board/queries'
import { formatDay } from '#lib/date-format'
import { currentActor } from '#lib/http/current-request'
import { getNotes, getNotesWithResolvedLinks } from '#lib/notes/queries'
import { excerptOf } from '#lib/notes/view'
import { paths } from '#lib/paths'
import { getLinkedLibraryItems, getNextEventAcceptingTopics } from '#lib/resources/mentions/queries'
import { currentSite } from '#lib/site/cached-settings'
import { pageNumber } from '#lib/text'
import { t } from '#lib/translation/t'

type Props = PageProps<'/notes/[slug]'>

const getCachedNotes = cache(async (slug: string) => getNotes(await currentActor(), slug))

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const notes = await getCachedNotes((await params).slug)
  if (!notes) return { title: t('Not found') }
  return {
    title: t('Notes: {title}', { title: escapeTitle(notes.event.title) }),
    description: excerptOf(notes.tree, 160),
    alternates: { canonical: paths.notes(notes.event.slug) },
    ...(notes.status === 'draft'
      ? { robots: { index: false } }
      : linkPreviewMetadata((await currentSite()).name, {
          url: paths.notesPicture(notes.event.slug),
          alt:
            notes.extras.photos.length > 0
              ? t('Notes from {title}: the date, and a photo', { title: notes.event.title })
              : t('Notes from {title}: the date, and its cover', { title: notes.event.title }),
        })),
  }
}

export default async function NotesPage({ params, searchParams }: Props): Promise<ReactNode> {
  const { slug } = await params
  const notes = await getCachedNotes(slug)
  if (!notes) return notFoundPage(t('We can’t find those notes. They may not be published yet.'))
  if (notes.event.slug !== slug) redirect(paths.notes(notes.event.slug))
  const actor = await currentActor()
  const { event, extras, status, mayEdit } = notes
  const [{ tree, backlinks }, discussedTopics, privacy, next] = await Promise.all([
    getNotesWithResolvedLinks(actor, notes, pageNumber.parse((await searchParams).page)),
    getDiscussedTopics(actor, event.id),
    getPrivacy(actor, event.id),
    getNextEventAcceptingTopics(actor),
  ])
  const known = await getLinkedLibraryItems(actor, tree)
  return (
    <Page>
      {status === 'draft' ? (
        <Notice tone="warning" title={t('This is a draft.')} className="mb-8">
          {t('Only organizers and this event’s moderators and note-takers can see it.')}
        </Notice>
      ) : null}
      <div className="notes-page">
        <div className="notes-picture [grid-area:picture]">
          <NotesPhotos photos={extras.photos} event={notes.covered} />
        </div>
        <PageHeader
          className="mb-0! [grid-area:head]"
          kicker={<BackLink to={[[t('Notes'), paths.allNotes()]]} />}
          title={event.title}
          lead={<span className="-mt-2 block text-body">{formatDay(new Date(event.startsAt), event.timeZone)}</span>}
          actions={
            mayEdit ? (
              <ButtonLink href={paths.organizeNotes(event.id)} variant="secondary" size="small">
                {t('Edit notes')}
              </ButtonLink>
            ) : null
          }
        />
        <article aria-label={t('Notes from {title}', { title: event.title })} className="notes [grid-area:text]">
          <RenderedEventNotes {...{ tree, known }} next={status === 'published' ? next : null} />
          {status === 'published' ? (
            <SharePrompt path={paths.notes(event.slug)} title={t('Notes from {title}', { title: event.title })} />
          ) : null}
        </article>
        <NotesSidebar
          {...{ event, extras, discussedTopics, privacy, next }}
          when={<EventDateTime event={event} past />}
        />
      </div>
      <BacklinkSection backlinks={backlinks} path={paths.notes(event.slug)} />
    </Page>
  )
}

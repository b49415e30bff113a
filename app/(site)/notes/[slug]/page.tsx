import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import { cache, type ReactNode } from 'react'
import { notFoundPage } from '#app/guard'
import { When } from '#components/events/when.tsx'
import { pictured, titled } from '#components/layout/head.ts'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { NotesAside } from '#components/notes/notes-aside.tsx'
import { NotesPhotos } from '#components/notes/notes-photos.tsx'
import { BacklinkSection } from '#components/resources/backlinks.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Markdown } from '#components/ui/markdown.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { currentActor } from '#lib/auth/current'
import { getPrivacy } from '#lib/board/privacy'
import { getHourOf } from '#lib/board/queries'
import { formatDay } from '#lib/date-format'
import { getNotes } from '#lib/notes/queries'
import { getLinkedNotes } from '#lib/notes/topics/queries'
import { excerptOf, headingShift } from '#lib/notes/view'
import { paths } from '#lib/paths'
import { currentSite } from '#lib/site/current'
import { pageNumber } from '#lib/text'

type Props = PageProps<'/notes/[slug]'>

const notesOf = cache(async (slug: string) => getNotes(await currentActor(), slug))

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const notes = await notesOf((await params).slug)
  if (!notes) return { title: 'Not found' }
  return {
    title: `Notes: ${titled(notes.event.title)}`,
    description: excerptOf(notes.tree, 160),
    alternates: { canonical: paths.notes(notes.event.slug) },
    ...(notes.status === 'draft'
      ? { robots: { index: false } }
      : pictured((await currentSite()).name, {
          url: paths.notesPicture(notes.event.slug),
          alt: `Notes from ${notes.event.title}: the date, and ${notes.extras.photos.length > 0 ? 'a photo' : 'a ring of dots, one for each RSVP'}`,
        })),
  }
}

export default async function NotesPage({ params, searchParams }: Props): Promise<ReactNode> {
  const { slug } = await params
  const notes = await notesOf(slug)
  if (!notes) return notFoundPage('We can’t find those notes. They may not be published yet.')
  if (notes.event.slug !== slug) redirect(paths.notes(notes.event.slug))
  const actor = await currentActor()
  const { event, status, mayEdit } = notes
  const [{ tree, backlinks }, hour, privacy] = await Promise.all([
    getLinkedNotes(actor, notes, pageNumber.parse((await searchParams).page)),
    getHourOf(actor, event.id),
    getPrivacy(actor, event.id),
  ])
  return (
    <Page>
      <PageHeader
        kicker={`Notes · ${formatDay(new Date(event.startsAt), event.timeZone)}`}
        title={event.title}
        actions={
          mayEdit ? (
            <ButtonLink href={paths.organizeNotes(event.id)} variant="secondary">
              Edit notes
            </ButtonLink>
          ) : null
        }
      />
      {status === 'draft' ? (
        <Notice tone="warning" title="This is a draft." className="mb-8">
          Only organizers and this event’s moderators and note-takers can see it.
        </Notice>
      ) : null}
      <div className="grid gap-x-16 gap-y-10 lg:grid-cols-[minmax(0,1fr)_20rem]">
        <article aria-label={`Notes from ${event.title}`} className="min-w-0">
          <Markdown tree={tree} shift={headingShift(tree)} className="entry" />
          <NotesPhotos photos={notes.extras.photos} />
        </article>
        <NotesAside
          extras={notes.extras}
          event={event}
          when={<When event={event} past />}
          hour={hour}
          privacy={privacy}
        />
      </div>
      <BacklinkSection backlinks={backlinks} path={paths.notes(event.slug)} />
    </Page>
  )
}

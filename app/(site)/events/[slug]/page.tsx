import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import { cache, type ReactNode } from 'react'
import { notFoundPage } from '#app/_shared/guard'
import { eventLinkPreviewOf } from '#app/_shared/link-preview-metadata'
import { EventHostsAndGuests } from '#components/events/event-hosts-and-guests.tsx'
import { EventJsonLd } from '#components/events/event-json-ld.tsx'
import { EventPageLayout } from '#components/events/event-page-layout.tsx'
import { JoinNow } from '#components/events/join-now.tsx'
import { OrganizeEventLink } from '#components/events/organize-event-link.tsx'
import { DraftEventPreviewNotice } from '#components/events/overview/draft-event-preview-notice.tsx'
import { rsvpResultText } from '#components/events/rsvp/rsvp-result-text.ts'
import { TakeawaysCard } from '#components/events/takeaways-card.tsx'
import { TopicsSoFar } from '#components/events/topics-so-far.tsx'
import { Page } from '#components/layout/page.tsx'
import { escapeTitle, titleWithResult } from '#components/layout/title-and-preview-metadata.ts'
import { Badge } from '#components/ui/badge.tsx'
import { LoadWhenIdle } from '#components/ui/prefetch/load-when-idle.tsx'
import { getEvent } from '#domains/events/pages/queries'
import { isPublicEvent } from '#domains/events/rules-status'
import { type EventPageView, notesReplaceEventPage } from '#domains/events/view'
import { currentSite } from '#domains/site/cached-settings'
import { env } from '#lib/env'
import { currentActor } from '#lib/http/current-request'
import { withCurrentQueryString } from '#lib/http/keep-query-string'
import { boardPageFiles } from '#lib/http/page-files'
import { setTokenPagePrivacyHeaders } from '#lib/http/request-context'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { cancelSeat, publishDraft, saveSeat, undoCancel } from './actions.ts'
import { loadEventPage } from './load-event-page.ts'
import {
  ClosedBoardButton,
  Details,
  GettingThere,
  Links,
  NotesButton,
  Roles,
  Rsvp,
  Subscribe,
  Summary,
  TopButton,
  WhenAndWhere,
} from './page-parts.tsx'
import { viewerStateOf } from './viewer-state.ts'

type Props = PageProps<'/events/[slug]'>

// Cached, because metadata and page both need the event.
const readEvent = cache(async (slug: string) => getEvent(await currentActor(), slug))

/** An event's page: when and where it is, the viewer's RSVP, and its topics. Afterwards, it redirects to the notes. */
export default async function EventPage({ params, searchParams }: Props): Promise<ReactNode> {
  const actor = await currentActor()
  const { slug } = await params
  const query = await searchParams

  const found = await readEvent(slug)
  if (!found) return notFoundPage(t('We can’t find that event. It may have moved or been removed.'))
  if (notesReplaceEventPage(found, new Date())) redirect(withCurrentQueryString(paths.notes(found.slug), query))
  if (found.slug !== slug) redirect(withCurrentQueryString(paths.event(found.slug), query))

  const page = await loadEventPage(actor, found, query)
  // The code's step and the form as it was sent are this browser's alone, so no cache may keep the page.
  if (page.upcoming?.code || query.sent === '1' || query.again) setTokenPagePrivacyHeaders()

  const viewer = viewerStateOf(page, { rsvp: saveSeat, cancel: cancelSeat, undo: undoCancel })
  const { event, site, preview, past, gathering, upcoming } = page
  const join = upcoming?.join ?? null
  const lastTime = upcoming?.fromEarlierEvents?.lastTime

  return (
    <Page tight>
      {preview ? (
        <DraftEventPreviewNotice event={preview} past={past} publish={publishDraft} />
      ) : (
        <EventJsonLd event={event} url={env().siteUrl + paths.event(event.slug)} site={site} />
      )}
      <EventPageLayout
        event={event}
        layout={join || event.reading ? 'compact' : 'roomy'}
        kicker={viewer.live ? <Badge tone="now">{t('Live now')}</Badge> : null}
        belowTitle={<OrganizeEventLink actor={actor} event={event} past={past} />}
        facts={<WhenAndWhere page={page} />}
        people={<EventHostsAndGuests event={event} site={site} gathering={gathering} past={past} />}
        aside={lastTime ? <TakeawaysCard of={lastTime} /> : null}
      >
        <JoinNow event={event} option={join} />
        {join ? null : <TopButton page={page} viewer={viewer} />}
        {event.hasNotes ? <NotesButton page={page} /> : null}
        <ClosedBoardButton page={page} />
        <Details page={page} />

        {viewer.summaryComesFirst ? <Summary page={page} /> : null}
        <Rsvp page={page} viewer={viewer} />
        {viewer.summaryComesFirst ? null : <Summary page={page} />}

        <TopicsSoFar
          board={gathering.board}
          slug={event.slug}
          past={!upcoming}
          waiting={upcoming?.fromEarlierEvents?.waiting}
          popular={site.topics}
        />
        {upcoming ? <GettingThere {...upcoming} /> : null}
        <Roles page={page} viewer={viewer} />
        <Links page={page} />
        {upcoming ? null : <Subscribe page={page} />}
      </EventPageLayout>
      {upcoming ? <LoadWhenIdle files={boardPageFiles()} /> : null}
    </Page>
  )
}

export async function generateMetadata({ params, searchParams }: Props): Promise<Metadata> {
  const event = await readEvent((await params).slug)
  if (!event) return { title: t('Not found') }

  const metadata = {
    title: titleWithResult(formResultOf(event, await searchParams), escapeTitle(event.title)),
    alternates: { canonical: paths.event(event.slug) },
  }
  if (!isPublicEvent(event)) return { ...metadata, robots: { index: false } }

  return { ...metadata, ...eventLinkPreviewOf(await currentSite(), event) }
}

function formResultOf(
  { mine }: Pick<EventPageView, 'mine'>,
  { sent, said }: Awaited<Props['searchParams']>,
): string | null {
  if (said === 'later') return t('Nothing changed.')
  if (sent) return sent === 'other' ? t('We’ve emailed them a link.') : t('Check your email')

  return said ? rsvpResultText(mine?.state) : null
}

import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { refusedPage, requireMember } from '#app/guard'
import { DirectionsNotice } from '#app/organize/directions-notice.tsx'
import { loadEventFigures } from '#app/organize/event-figures'
import { EventOverviewCard } from '#app/organize/event-overview-card.tsx'
import { CancelOrDeleteEvent, EventStatusNotice } from '#components/events/overview/event-status-notice.tsx'
import { EventSummary } from '#components/events/overview/event-summary.tsx'
import { OrganizeEventLayout } from '#components/events/overview/organize-event-layout.tsx'
import { RehearsalNotices } from '#components/events/overview/rehearsal-notices.tsx'
import { OffersPlannedForEvent } from '#components/people/offers/planned-offers.tsx'
import { getRehearsedEvents } from '#domains/board/queries-rehearsals'
import { eventUrl } from '#domains/events/calendar/queries'
import { previewDeleteOrUnpublish, previewEditOrStatusChange } from '#domains/events/changes/queries'
import { getLatestGuests } from '#domains/events/guests/queries'
import { getEvent, getEventWithGuestCounts } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { getOffersForEvent } from '#domains/people/offers/queries'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { publish, remove, restore, withdraw } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: event'), robots: { index: false } })

export default async function OrganizeEventPage({
  params,
  searchParams,
}: PageProps<'/organize/events/[id]'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizeEvent(id))
  const found = await getEventWithGuestCounts(actor, id)
  if (!found.ok) return refusedPage(found.failure)
  const event = found.value
  const edits = mayEditEvents(actor)
  const now = new Date()
  const past = event.overAt <= now
  const restoring =
    event.status === 'cancelled' ? await previewEditOrStatusChange(actor, id, { action: 'restore' }) : null

  const { done, directions } = await searchParams
  const success = done === 'published' && past ? 'published-past' : done
  const view = await getEvent(actor, event.slug)
  const figures = view ? await loadEventFigures(actor, event, view) : []
  const title = (
    <h1 className="heading-tight text-lead leading-tight wrap-anywhere sm:text-title">
      <bdi>{event.title}</bdi>
    </h1>
  )

  return (
    <OrganizeEventLayout event={event} activePage="overview" edits={edits} now={now} done={success}>
      {view ? (
        <EventOverviewCard event={event} view={view} figures={figures}>
          {title}
        </EventOverviewCard>
      ) : (
        title
      )}
      <RehearsalNotices events={await getRehearsedEvents(id)} />
      <DirectionsNotice directions={directions} place={event.place} savedId={id} />
      {edits ? (
        <EventStatusNotice
          event={event}
          past={past}
          actions={{ publish, restore }}
          restoring={restoring?.ok ? restoring.value : null}
        />
      ) : null}
      <EventSummary
        event={event}
        past={past}
        edits={edits}
        url={eventUrl(event)}
        figures={figures}
        {...(await getLatestGuests(actor, id))}
      />
      <OffersPlannedForEvent offers={await getOffersForEvent(actor, id)} />
      {edits ? (
        <CancelOrDeleteEvent
          event={event}
          past={past}
          removing={await previewDeleteOrUnpublish(actor, event)}
          withdraw={withdraw}
          remove={remove}
        />
      ) : null}
    </OrganizeEventLayout>
  )
}

import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { Pager } from '#components/desk/pager.tsx'
import { CalendarSubscription } from '#components/events/calendar/calendar-subscription.tsx'
import { EventList } from '#components/events/event-list.tsx'
import { Page, PageHeader, Section } from '#components/layout/page.tsx'
import { buttonClass } from '#components/ui/button-class.ts'
import { Empty } from '#components/ui/empty.tsx'
import { currentActor } from '#lib/auth/current'
import { calendarLinks } from '#lib/calendar/subscribe'
import { env } from '#lib/env'
import { getEventsPage } from '#lib/events/queries-lists'
import { paths } from '#lib/paths'
import { currentSite } from '#lib/site/current'
import { pageNumber } from '#lib/text'

export const metadata: Metadata = {
  title: 'Events',
  description: 'Upcoming events with seats and topics, and past ones with their notes.',
  alternates: { canonical: paths.events() },
}

export default async function EventsPage({ searchParams }: PageProps<'/events'>): Promise<ReactNode> {
  const wish = await searchParams
  const [aheadPage, pastPage] = [pageNumber.parse(wish.upcoming), pageNumber.parse(wish.page)]
  const actor = await currentActor()
  const [site, ahead, past] = await Promise.all([
    currentSite(),
    getEventsPage(actor, 'upcoming', aheadPage),
    getEventsPage(actor, 'past', pastPage),
  ])
  return (
    <Page>
      <PageHeader
        kicker={site.frequency ? <span className="block first-letter:uppercase">{site.frequency}</span> : null}
        title="Events"
        lead="Join the next one, or see what we talked about before."
      />
      <details className="mb-10">
        <summary className={buttonClass({ variant: 'secondary' })}>Subscribe</summary>
        <div className="mt-5">
          <CalendarSubscription links={calendarLinks(env().siteUrl + paths.calendar(), site.name)}>
            New events and changes show up in your calendar by themselves.
          </CalendarSubscription>
        </div>
      </details>
      {pastPage > 1 ? null : (
        <Section title="Upcoming">
          {ahead.events.length > 0 ? (
            <EventList events={ahead.events} />
          ) : (
            <Empty>No event on the calendar yet. We’ll post the next date here.</Empty>
          )}
          <Pager page={ahead.page} pages={ahead.pages} href={(page) => `${paths.events()}?upcoming=${page}`} />
        </Section>
      )}
      {aheadPage > 1 ? null : (
        <Section title="Past">
          {past.events.length > 0 ? <EventList events={past.events} past /> : <Empty>No past events yet.</Empty>}
          <Pager page={past.page} pages={past.pages} href={(page) => `${paths.events()}?page=${page}`} />
        </Section>
      )}
    </Page>
  )
}

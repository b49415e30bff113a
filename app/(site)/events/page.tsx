import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { currentNextEvent } from '#app/_shared/current-next-event'
import { nextEventLinkPreviewOf } from '#app/_shared/link-preview-metadata'
import { CalendarSubscription } from '#components/events/calendar/calendar-subscription.tsx'
import { CoverTint } from '#components/events/event-cover.tsx'
import { LaterEvents } from '#components/events/later-events.tsx'
import { NextEvent, NoNextEvent } from '#components/events/next-event.tsx'
import { NextEventButtons } from '#components/events/next-event-buttons.tsx'
import { ListTitle, Page, Section } from '#components/layout/page.tsx'
import { PastEventsSection } from '#components/notes/notes-list.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { buttonClass } from '#components/ui/button-class.ts'
import { Card } from '#components/ui/card.tsx'
import { Pager } from '#components/ui/form/pager.tsx'
import { getTopicsAndGuests } from '#domains/board/queries-topics-and-guests'
import { getIsOnBreak } from '#domains/events/breaks/queries'
import { getEventsPage } from '#domains/events/lists/queries'
import { coverWithoutEvent } from '#domains/events/pictures/view'
import { getJoinOption } from '#domains/events/rsvp/join-option'
import { getRememberedSeat } from '#domains/events/rsvp/remembered-seat'
import { getLatestMeetings } from '#domains/notes/queries-list'
import { currentSite, currentSiteWithIntroduction } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { timeZoneOfActor } from '#lib/auth/actor'
import { calendarSubscribeLinks } from '#lib/calendar/subscribe'
import { env } from '#lib/env'
import { currentActor, currentCookies } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { pageNumber } from '#lib/text/schemas'
import { t } from '#lib/translation/t'

export async function generateMetadata({ searchParams }: PageProps<'/events'>): Promise<Metadata> {
  const description = t('Upcoming events with seats and topics, and past ones with their notes.')
  const metadata = { title: t('Events'), description, alternates: { canonical: paths.events() } }
  if (pageNumber.parse((await searchParams).upcoming) > 1) return metadata

  const [site, next] = await Promise.all([currentSiteWithIntroduction(), currentNextEvent()])
  return { ...metadata, ...nextEventLinkPreviewOf(site, next, description) }
}

export default async function EventsPage({ searchParams }: PageProps<'/events'>): Promise<ReactNode> {
  const aheadPage = pageNumber.parse((await searchParams).upcoming)
  const isFirstPage = aheadPage === 1
  const actor = await currentActor()
  const [site, next, ahead, past] = await Promise.all([
    currentSite(),
    isFirstPage ? currentNextEvent() : null,
    getEventsPage(actor, 'upcoming', aheadPage),
    isFirstPage ? getLatestMeetings() : [],
  ])
  const [gathering, remembered] = await Promise.all([
    next && getTopicsAndGuests(actor, next.id),
    next && getRememberedSeat(actor, await currentCookies(), next.id),
  ])
  const later = ahead.events.filter(({ id }) => id !== next?.id)
  const board = gathering?.board ?? null
  const join = next && (await getJoinOption(actor, next, remembered))
  return (
    <Page tight>
      <CoverTint event={next ?? coverWithoutEvent(site.accent)} />
      <header className="relative mb-3 sm:mb-5">
        <ListTitle>{t('Events')}</ListTitle>
        {isMembersOnly(site) ? null : <PublicCalendar name={site.name} />}
      </header>
      {next && gathering ? (
        <NextEvent event={next} site={site} gathering={gathering} readerZone={timeZoneOfActor(actor)}>
          <NextEventButtons
            next={next}
            state={next.mine?.state ?? remembered?.state}
            withSeat={null}
            board={board}
            join={join}
          />
        </NextEvent>
      ) : isFirstPage ? (
        <NoNextEvent site={site} isOnBreak={await getIsOnBreak()}>
          <ButtonLink href={paths.subscribe()} className="sm:self-start">
            {t('Invite me to future events')}
          </ButtonLink>
        </NoNextEvent>
      ) : null}
      {later.length > 0 ? (
        <Section
          title={next ? t('Later dates') : t('Upcoming')}
          aside={<bdi className="block first-letter:uppercase">{site.frequency}</bdi>}
          className="mt-10!"
        >
          <LaterEvents events={later} />
          <Pager page={ahead.page} pages={ahead.pages} href={(page) => `${paths.events()}?upcoming=${page}`} />
        </Section>
      ) : null}
      <PastEventsSection meetings={past} />
    </Page>
  )
}

function PublicCalendar({ name }: { name: string }): ReactNode {
  return (
    <details className="max-[22rem]:mt-2">
      <summary
        className={`${buttonClass({ variant: 'secondary', size: 'small' })} end-0 top-0.5 min-[22rem]:absolute sm:top-2.5`}
      >
        {t('Add all to my calendar')}
      </summary>
      <Card className="mt-5">
        <CalendarSubscription links={calendarSubscribeLinks(env().siteUrl + paths.calendar(), name)}>
          {t('New events and changes show up in your calendar by themselves.')}
        </CalendarSubscription>
      </Card>
    </details>
  )
}

import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { currentNextEvent } from '#app/current-next-event'
import { nextEventLinkPreviewOf } from '#app/link-preview-metadata'
import { CoverTint } from '#components/events/event-cover.tsx'
import { LaterEvents } from '#components/events/later-events.tsx'
import { LeanCoffeeSteps } from '#components/events/lean-coffee-steps.tsx'
import { NextEvent, NoNextEvent } from '#components/events/next-event.tsx'
import { NextEventButtons } from '#components/events/next-event-buttons.tsx'
import { TopicsSoFar } from '#components/events/topics-so-far.tsx'
import { Hero } from '#components/layout/hero.tsx'
import { Page, Section } from '#components/layout/page.tsx'
import { SubscribePrompt } from '#components/layout/subscribe-form.tsx'
import { PastEventsSection } from '#components/notes/notes-list.tsx'
import { SetupNeededNotice } from '#components/sample/setup-needed-notice.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { timeZoneOfActor } from '#lib/auth/actor'
import { getCarryOverTopicTitles } from '#lib/board/queries-carry-over'
import { getTopicsAndGuests } from '#lib/board/queries-topics-and-guests'
import { zoneName } from '#lib/date-format'
import { getUpcomingEventsAfter } from '#lib/events/lists/queries'
import { getJoinOption } from '#lib/events/rsvp/join-option'
import { getRememberedSeat } from '#lib/events/rsvp/remembered-seat'
import { currentActor, currentCookies } from '#lib/http/current-request'
import { getLatestMeetings } from '#lib/notes/queries-list'
import { paths } from '#lib/paths'
import { getIsSubscribed } from '#lib/people/subscriptions/queries'
import { currentSite } from '#lib/site/cached-settings'
import { mayEditSite } from '#lib/site/policy'
import { getAboutExcerpt } from '#lib/site/queries'
import { defaultHeadline } from '#lib/site/view'
import { t } from '#lib/translation/t'

export async function generateMetadata(): Promise<Metadata> {
  const [site, next] = await Promise.all([currentSite(), currentNextEvent()])

  return { alternates: { canonical: paths.home() }, ...nextEventLinkPreviewOf(site, next, site.tagline) }
}

export default async function HomePage(): Promise<ReactNode> {
  const actor = await currentActor()
  const [site, next, recent, subscribed] = await Promise.all([
    currentSite(),
    currentNextEvent(),
    getLatestMeetings(actor),
    getIsSubscribed(actor),
  ])
  if (site.stage === 'empty' && mayEditSite(actor)) redirect(paths.welcome())
  const [gathering, later, waiting, remembered] = await Promise.all([
    next && getTopicsAndGuests(actor, next.id),
    next ? getUpcomingEventsAfter(actor, next, 3) : [],
    next ? getCarryOverTopicTitles(actor, next.id) : [],
    next && getRememberedSeat(actor, await currentCookies(), next.id),
  ])
  const board = gathering?.board ?? null
  const state = next?.mine?.state ?? remembered?.state
  const join = next && (await getJoinOption(actor, next, remembered))
  const intro = site.tagline || (await getAboutExcerpt(actor))
  return (
    <Page tight>
      <SetupNeededNotice stage={site.stage} />
      {next ? <CoverTint event={next} /> : null}
      <Hero
        kicker={[site.frequency, zoneName(site.timeZone)].filter(Boolean).join(' · ')}
        title={<bdi>{site.headline || defaultHeadline()}</bdi>}
        lead={
          <bdi>
            {intro ||
              t(
                'One hour, a handful of topics, five minutes each. When the cup is empty, the room decides: another sip, or the next topic.',
              )}
          </bdi>
        }
        figure={
          next && gathering ? (
            <NextEvent event={next} gathering={gathering} readerZone={timeZoneOfActor(actor)}>
              <NextEventButtons next={next} state={state} later={later} board={board} join={join} />
            </NextEvent>
          ) : (
            <NoNextEvent>
              <SubscribePrompt subscribed={subscribed} source="home" />
            </NoNextEvent>
          )
        }
        actions={
          <>
            {site.stage === 'sample' || site.stage === 'empty' ? (
              <ButtonLink href={paths.practiceBoard()} variant="secondary">
                {t('Try a live board')}
              </ButtonLink>
            ) : null}
            <ButtonLink href={paths.about()} variant="secondary">
              {t('About us')}
            </ButtonLink>
          </>
        }
      />
      {next ? (
        <TopicsSoFar
          title={t('Next on the table')}
          board={board}
          slug={next.slug}
          past={false}
          waiting={waiting}
          most={4}
        />
      ) : null}
      {/* Phones show one later date, to keep the page short. */}
      {later.length > 0 ? (
        <Section
          title={t('Later dates')}
          className="max-sm:[&_li:nth-child(n+2)]:hidden"
          aside={<TextLink href={paths.events()}>{t('See all events')}</TextLink>}
        >
          <LaterEvents events={later} />
        </Section>
      ) : null}
      <PastEventsSection meetings={recent} />
      <Section
        title={t('How it works')}
        aside={<TextLink href={paths.howItGoes()}>{t('More about the format')}</TextLink>}
      >
        <LeanCoffeeSteps />
      </Section>
    </Page>
  )
}

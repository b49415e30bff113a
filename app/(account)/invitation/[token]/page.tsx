import type { Metadata } from 'next'
import { cache, type ReactNode } from 'react'
import { FutureEventsOffer } from '#app/_shared/future-events-offer.tsx'
import { brokenLinkPage } from '#app/_shared/guard'
import { StillModerating } from '#app/_shared/still-moderating.tsx'
import { withLoadablePictures } from '#app/(account)/loadable-pictures'
import { DateTimeRow } from '#components/events/event-date-time.tsx'
import { EventHostsAndGuests } from '#components/events/event-hosts-and-guests.tsx'
import { EventPageLayout } from '#components/events/event-page-layout.tsx'
import { JoinNow } from '#components/events/join-now.tsx'
import { LocationRow } from '#components/events/location-and-directions.tsx'
import { InvitationCard } from '#components/events/rsvp/invitation-card.tsx'
import { rsvpResultText } from '#components/events/rsvp/rsvp-result-text.ts'
import { TakeawaysCard } from '#components/events/takeaways-card.tsx'
import { TopicsSoFar } from '#components/events/topics-so-far.tsx'
import { WithList } from '#components/events/with-list.tsx'
import { Page, Section } from '#components/layout/page.tsx'
import { titleWithResult } from '#components/layout/title-and-preview-metadata.ts'
import { privacySummaryRowsOf } from '#components/site/event-privacy-text.ts'
import { cx } from '#components/ui/cx.ts'
import { LabeledDetailsList } from '#components/ui/labeled-details-list.tsx'
import { Markdown } from '#components/ui/markdown.tsx'
import { getCarryOverTopicTitles } from '#domains/board/queries-carry-over'
import { getTopicsAndGuests } from '#domains/board/queries-topics-and-guests'
import { getInvitation } from '#domains/events/rsvp/invitation'
import { getJoinOption } from '#domains/events/rsvp/join-option'
import { getRememberedSeat } from '#domains/events/rsvp/remembered-seat'
import { isMeetingTime } from '#domains/events/rules-meeting-time'
import { isPast } from '#domains/events/view'
import { getPreviousEventHighlights } from '#domains/notes/highlights/queries'
import { resolveLinks } from '#domains/resources/mentions/queries'
import { currentSite } from '#domains/site/cached-settings'
import { getIsOutsider } from '#domains/site/queries'
import { timeZoneOfActor } from '#lib/auth/actor'
import { currentActor, currentCookies, currentFormDraft } from '#lib/http/current-request'
import { setTokenPagePrivacyHeaders } from '#lib/http/request-context'
import { statusOf } from '#lib/http/response/problem-response'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { giveBack } from './actions.ts'
import { loadTopic } from './load-topic.ts'

// Cached, because metadata and page both need it.
const readLink = cache(async (token: string) => getInvitation(await currentActor(), token))

export async function generateMetadata({ params }: PageProps<'/invitation/[token]'>): Promise<Metadata> {
  const link = await readLink((await params).token)
  if (!link.ok || link.value.closed) return { title: t('Your invitation') }

  const declined = link.value.declined ? t('You can’t make it. Thanks for telling us.') : null
  return { title: titleWithResult(rsvpResultText(link.value.state) ?? declined, t('Your invitation')) }
}

/** The page behind “Save my seat” in an invitation email. Opening it saves nothing; only its form does (rule 5). */
export default async function InvitationPage({
  params,
  searchParams,
}: PageProps<'/invitation/[token]'>): Promise<ReactNode> {
  setTokenPagePrivacyHeaders()
  const { token } = await params
  const actor = await currentActor()
  const found = await readLink(token)
  if (!found.ok) return brokenLinkPage({ lead: found.failure.message }, statusOf(found.failure))

  const { email, state, declined, givesSeat } = found.value
  const event = await withLoadablePictures(actor, found.value.event)
  const isOutsider = await getIsOutsider(actor)
  const past = isPast(event, new Date())
  const over = past || event.status === 'cancelled'
  // A guest with a seat gets a link to the board instead of the list of topics.
  const showsTopics = state !== 'going'
  const [site, gathering, lastTime, waiting, draft] = await Promise.all([
    currentSite(),
    getTopicsAndGuests(actor, event.id),
    over ? null : getPreviousEventHighlights(event.id),
    showsTopics && !over ? getCarryOverTopicTitles(event.id) : [],
    currentFormDraft('invitation', (await searchParams).draft),
  ])
  const { board, privacy } = gathering
  const seat = await getRememberedSeat(actor, await currentCookies(), event.id)
  const isGuestsBrowser = actor.kind === 'member' || seat?.email === email
  // The board would take this browser for a second guest, and the invitation may have been forwarded.
  const needsOwnLink = givesSeat && state === 'going' && !isGuestsBrowser
  const topic = await loadTopic(found.value, { token, draftId: (await searchParams).draft, isOutsider })
  // Offer to join the meeting only to someone with an RSVP (`state`). Anyone else must save a seat first.
  const option = state && (await getJoinOption(actor, event, { email, by: 'invitation' }))
  const join = option && needsOwnLink ? { kind: 'email-link' as const, email } : option
  const rules = privacySummaryRowsOf(privacy)
  // After an answer, the place moves below the card, which leaves room for what came of it.
  const hasAnswered = Boolean(state || declined)
  // The public file, since a personal one has the links that an invitation must not give.
  const offersCalendar = state !== null && state !== 'ended' && !over && !isOutsider
  const location = <LocationRow event={event} map={!over} />

  return (
    <Page tight>
      <EventPageLayout
        event={event}
        layout="answer-first"
        kicker={<p className="eyebrow">{t('You’re invited')}</p>}
        facts={
          <>
            <DateTimeRow event={event} past={past} readerZone={timeZoneOfActor(actor)}>
              {offersCalendar ? <a href={paths.eventCalendar(event.slug)}>{t('Add to calendar')}</a> : null}
            </DateTimeRow>
            {hasAnswered ? null : location}
          </>
        }
        people={<EventHostsAndGuests event={event} site={site} gathering={gathering} past={past} />}
        aside={lastTime ? <TakeawaysCard of={lastTime} /> : null}
      >
        <JoinNow event={event} option={join} isOutsider={isOutsider} />
        <div className={cx(join && 'second-choice')}>
          <InvitationCard
            token={token}
            invitation={{ ...found.value, event }}
            board={board}
            join={join}
            isLive={isMeetingTime(event, new Date()) || board?.live === true}
            isGuestsBrowser={isGuestsBrowser}
            needsOwnLink={needsOwnLink}
            isOutsider={isOutsider}
            draft={draft}
            topic={topic}
            futureEvents={
              state === 'going' && !over && !needsOwnLink ? (
                <FutureEventsOffer
                  seriesOnly
                  eventId={event.id}
                  email={email}
                  path={paths.invitation(token)}
                  chose={(await searchParams).chose}
                />
              ) : null
            }
          />
          {declined ? <StillModerating giveBack={giveBack} actor={actor} event={event} email={email} /> : null}
        </div>
        {hasAnswered ? location : null}
        {rules.length > 0 ? <LabeledDetailsList items={rules} /> : null}
        <WithList rows={event.with} />
        {event.summary ? (
          <Section title={t('About this event')}>
            <Markdown tree={await resolveLinks(event.summaryTree, { source: `event:${event.id}` })} />
          </Section>
        ) : null}
        {showsTopics ? (
          <TopicsSoFar
            board={board}
            slug={event.slug}
            past={over}
            waiting={waiting}
            popular={site.topics}
            hasTopicField={topic.asks}
          />
        ) : null}
      </EventPageLayout>
    </Page>
  )
}

import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import { cache, type ReactNode } from 'react'
import { FutureEventsOffer } from '#app/_shared/future-events-offer.tsx'
import { brokenLinkPage, requireMember } from '#app/_shared/guard'
import { StillModerating } from '#app/_shared/still-moderating.tsx'
import { withLoadablePictures } from '#app/(account)/loadable-pictures'
import { CarryOverQuestions } from '#components/board/topics/carry-over-questions.tsx'
import { AddToCalendar } from '#components/events/calendar/add-to-calendar.tsx'
import { DateTimeRow } from '#components/events/event-date-time.tsx'
import { Directions, guestAccessRowsOf, LocationRow } from '#components/events/location-and-directions.tsx'
import { RsvpHeader } from '#components/events/rsvp/rsvp-header.tsx'
import { RsvpLinkCard } from '#components/events/rsvp/rsvp-link-card.tsx'
import { RsvpPageMessages } from '#components/events/rsvp/rsvp-page-messages.tsx'
import { rsvpResultText } from '#components/events/rsvp/rsvp-result-text.ts'
import { Page } from '#components/layout/page.tsx'
import { titleWithResult } from '#components/layout/title-and-preview-metadata.ts'
import { LabeledDetailsList } from '#components/ui/labeled-details-list.tsx'
import { getSentTopic } from '#domains/board/queries-sent-topic'
import { getOwnRsvpPath, getRsvpLinkPageData, type RsvpLinkView } from '#domains/events/pages/queries'
import { mayHaveSentTopic, rsvpOutcomeOf } from '#domains/events/rsvp/view-outcome'
import { callLinkHintForViewer } from '#domains/events/venue/api'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { timeZoneOfActor } from '#lib/auth/actor'
import { currentActor, currentBrowserHash } from '#lib/http/current-request'
import { setTokenPagePrivacyHeaders } from '#lib/http/request-context'
import { statusOf } from '#lib/http/response/problem-response'
import { readSentTopic } from '#lib/http/sent-topic'
import { isId, newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { loadRsvpPage, type RsvpPageData } from './load-rsvp-page.ts'

// Cached, because metadata and page both need it.
const readLink = cache(async (token: string) =>
  getRsvpLinkPageData(await currentActor(), token, await currentBrowserHash()),
)

export async function generateMetadata({ params, searchParams }: PageProps<'/rsvp/[token]'>): Promise<Metadata> {
  const link = await readLink((await params).token)
  const result = link.ok && (await searchParams).done ? rsvpResultText(link.value.state) : null
  return { title: titleWithResult(result, t('Your RSVP')) }
}

/** The page behind the link in an RSVP email. Opening it changes nothing; only its buttons do (rule 5). */
export default async function RsvpPage({ params, searchParams }: PageProps<'/rsvp/[token]'>): Promise<ReactNode> {
  setTokenPagePrivacyHeaders()
  const { token } = await params
  if (isId(token)) return returnFromSignIn(token)

  const query = await searchParams
  const actor = await currentActor()

  const found = await readLink(token)
  if (!found.ok) return brokenLinkPage({ lead: found.failure.message }, statusOf(found.failure))

  const event = await withLoadablePictures(actor, found.value.event)
  const page = await loadRsvpPage(actor, { ...found.value, event }, query.draft)
  const { link, past, board, draft, carryOver } = page

  const done = rsvpOutcomeOf(query.done)
  const sent = mayHaveSentTopic(done) ? await readSentTopic(await currentBrowserHash(), token) : null
  const confirmed = link.state !== 'unconfirmed'
  const offersFutureEvents = link.mayActForGuest && (done === 'confirm' || query.chose)

  return (
    <Page width="narrow">
      <RsvpHeader kicker={t('Your RSVP')} event={event} eventPath={link.eventPath}>
        <DateTimeRow event={event} past={past} readerZone={timeZoneOfActor(actor)} />
      </RsvpHeader>
      <RsvpLinkCard
        token={token}
        link={link}
        draft={draft}
        board={board}
        movableVotes={page.movableVotes}
        checkedNameWithCode={query.named === '1'}
        done={done}
        sentTopic={await getSentTopic(link, sent)}
        changing={
          query.change !== undefined ||
          (draft?.values.action === 'change' && !link.unpostedTopics.includes(draft.values.replaces ?? ''))
        }
        signedInAs={actor.kind === 'member' ? actor.email : null}
        membersOnly={isMembersOnly(await currentSite())}
        isOutsider={page.isOutsider}
        readerZone={timeZoneOfActor(actor)}
        past={past}
        soon={page.soon}
        join={page.join}
        ticket={page.ticket}
        messageCount={page.messages.length}
        futureEvents={
          offersFutureEvents ? (
            <FutureEventsOffer eventId={event.id} email={link.email} path={paths.rsvp(token)} chose={query.chose} />
          ) : null
        }
      />
      {link.state === 'cancelled' ? (
        <StillModerating actor={actor} event={event} email={link.email} rsvpToken={token} />
      ) : null}
      <RsvpPageMessages messages={page.messages} timeZone={event.timeZone} />
      {carryOver && board?.stage !== 'closed' ? (
        <CarryOverQuestions
          questions={carryOver}
          token={token}
          slug={event.slug}
          ids={carryOver.waiting.map(() => newId())}
        />
      ) : null}
      {confirmed ? (
        <PlaceAndDetails page={page} />
      ) : (
        <div className="mt-8">
          <LocationRow event={event} map={false} />
        </div>
      )}
    </Page>
  )
}

/** Leads on from the address without a token that `paths.signInToRsvp` returns to. */
async function returnFromSignIn(id: string): Promise<ReactNode> {
  const path = await getOwnRsvpPath(await requireMember(paths.rsvp(id)), id)
  if (path) redirect(path)

  return brokenLinkPage({
    lead: t('You’re signed in with another email address. Sign out, then open the link in your email again.'),
  })
}

function PlaceAndDetails({ page }: { page: RsvpPageData }): ReactNode {
  const { link, eventForViewer, past, access } = page

  return (
    <div className="mt-8 grid gap-6">
      <LocationRow
        event={eventForViewer}
        past={past}
        hint={callLinkHintForViewer(eventForViewer, { state: link.state, access })}
        map={!past && link.event.status === 'published'}
      />
      <LabeledDetailsList items={detailRowsOf(page)} />
    </div>
  )
}

function detailRowsOf(page: RsvpPageData): { label: string; value: ReactNode }[] {
  const { link, access, join, directions, venuePhoto, calendarLinks } = page
  // Join takes the place of the personal link.
  const shownAccess = access && join?.kind === 'personal-link' ? { ...access, joinUrl: null } : access

  const rows = guestAccessRowsOf(shownAccess, link.event.slug)
  if (directions || venuePhoto)
    rows.push({ label: t('Getting there'), value: <Directions text={directions} photo={venuePhoto} /> })
  if (calendarLinks)
    rows.push({ label: t('Calendar'), value: <AddToCalendar links={calendarLinks} isOutsider={page.isOutsider} /> })
  rows.push({ label: t('You'), value: <NameAndEmail link={link} /> })

  return rows
}

function NameAndEmail({ link }: { link: RsvpLinkView }): ReactNode {
  return (
    <>
      {link.mayActForGuest ? <bdi className="block wrap-anywhere">{link.name}</bdi> : null}
      <span className="wrap-anywhere">{link.email}</span>
    </>
  )
}

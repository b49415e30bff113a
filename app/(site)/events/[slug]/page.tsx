import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import { cache, type ReactNode } from 'react'
import { notFoundPage } from '#app/guard'
import { BoardLink } from '#components/events/board-link.tsx'
import { CancelReason } from '#components/events/cancel-reason.tsx'
import { EventJsonLd } from '#components/events/event-json-ld.tsx'
import { accessFacts, Directions, Where } from '#components/events/getting-there.tsx'
import { GuestNames } from '#components/events/guests/guest-names.tsx'
import { PreviewNotice } from '#components/events/overview/preview-notice.tsx'
import { RoleList } from '#components/events/roles/role-list.tsx'
import { Deadline } from '#components/events/rsvp/deadline.tsx'
import { RsvpCard } from '#components/events/rsvp/rsvp-card.tsx'
import { Seats } from '#components/events/seats.tsx'
import { TopicsSoFar } from '#components/events/topics-so-far.tsx'
import { UploadedPicture } from '#components/events/uploaded-picture.tsx'
import { When } from '#components/events/when.tsx'
import { pictured, titled } from '#components/layout/head.ts'
import { Page, PageHeader, Section } from '#components/layout/page.tsx'
import { SubscribeOffer } from '#components/layout/subscribe-form.tsx'
import { HostedBy } from '#components/site/hosted-by.tsx'
import { privacyFacts } from '#components/site/privacy-words.ts'
import { ButtonLink } from '#components/ui/button.tsx'
import { Facts } from '#components/ui/facts.tsx'
import { Markdown } from '#components/ui/markdown.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { isOrganizer, readerZone } from '#lib/auth/actor'
import { currentActor, currentCookies, currentDraft } from '#lib/auth/current'
import { getPrivacy } from '#lib/board/privacy'
import { getTopicsOf } from '#lib/board/queries'
import { env } from '#lib/env'
import { getRememberedSeat } from '#lib/events/announcements/invitation'
import { getGuestNames } from '#lib/events/guests/queries'
import { getMyJoinPath } from '#lib/events/join/queries'
import { getPhoto } from '#lib/events/pictures/queries'
import { getDeskEvent, getEvent, getMyRsvpLink } from '#lib/events/queries'
import { getEventRoles, getTalks } from '#lib/events/roles/queries'
import { getMyUndo } from '#lib/events/rsvp/queries-undo'
import { people } from '#lib/events/seats/view'
import { getAccess, getDirections } from '#lib/events/venue/queries'
import { whereLabel } from '#lib/events/venue/view'
import { asAttended, asPublished, describeEvent, type EventPageView, isPast, modeLabel } from '#lib/events/view'
import { keepQuery } from '#lib/http/kept-query'
import { paths } from '#lib/paths'
import { getSubscribed } from '#lib/people/subscriptions/queries'
import { resolveLinks } from '#lib/resources/mentions/queries'
import { currentSite } from '#lib/site/current'
import { cancelSeat, claim, giveBack, publishDraft, saveSeat, showName, undoCancel } from './actions.ts'

type Props = PageProps<'/events/[slug]'>

// Cached, because metadata and page both need the event.
const readEvent = cache(async (slug: string) => getEvent(await currentActor(), slug))

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const event = await readEvent((await params).slug)
  if (!event) return { title: 'Not found' }
  return {
    title: titled(event.title),
    description: describeEvent(event, 160),
    alternates: { canonical: paths.event(event.slug) },
    ...(event.status === 'draft'
      ? { robots: { index: false } }
      : pictured((await currentSite()).name, {
          url: paths.eventPicture(event.slug),
          alt: event.cover
            ? `${event.title}: the date, and a picture: ${event.cover.alt}`
            : `${event.title}: the date, and a ring of dots, one for each RSVP`,
        })),
  }
}

/** How many people came to a past event. If no one counted them, how many RSVP’d. */
function numbersOf({ came, going }: EventPageView): { label: string; value: string }[] {
  if (came !== null) return [{ label: 'Came', value: people(came) }]
  return going === 0 ? [] : [{ label: 'RSVPs', value: going.toLocaleString('en-US') }]
}

function talkFacts(talks: readonly string[]): { label: string; value: ReactNode }[] {
  const value = talks.map((talk) => (
    <span key={talk} dir="auto" className="block wrap-anywhere">
      {talk}
    </span>
  ))
  return talks.length === 0 ? [] : [{ label: talks.length === 1 ? 'Talk' : 'Talks', value }]
}

export default async function EventPage({ params, searchParams }: Props): Promise<ReactNode> {
  const actor = await currentActor()
  const { slug } = await params
  const found = await readEvent(slug)
  if (!found) return notFoundPage('We can’t find that event. It may have moved or been removed.')
  if (found.slug !== slug) redirect(keepQuery(paths.event(found.slug), await searchParams))
  // Only organizers get a draft, and see it as guests will.
  const draftEvent = found.status === 'draft' ? await getDeskEvent(actor, found.id) : null
  const preview = draftEvent?.ok ? draftEvent.value : null
  const event = preview ? asPublished(found) : found
  const { draft, sent, said } = await searchParams
  const past = isPast(event, new Date())
  const cancelled = event.status === 'cancelled'
  const over = past || cancelled
  const [
    site,
    board,
    subscribed,
    kept,
    againDraft,
    link,
    known,
    joinPath,
    directions,
    photo,
    roles,
    names,
    undo,
    talks,
    privacy,
  ] = await Promise.all([
    currentSite(),
    getTopicsOf(actor, event.id),
    getSubscribed(actor),
    currentDraft('rsvp', draft),
    currentDraft('rsvp-again', draft),
    getMyRsvpLink(actor, event),
    getAccess(actor, event.id),
    getMyJoinPath(actor, event),
    over ? '' : getDirections(actor, asAttended(event)),
    over ? null : getPhoto(actor, asAttended(event)),
    getEventRoles(actor, event.id),
    over ? [] : getGuestNames(actor, event.id),
    over ? null : getMyUndo(actor, event),
    getTalks(actor, found),
    getPrivacy(actor, event.id),
  ])
  // Someone who has filled in the form since gets its answer instead.
  const remembered =
    over || kept || sent === '1' ? null : await getRememberedSeat(actor, await currentCookies(), event.id)
  const access = known && { ...known, joinUrl: joinPath ?? known.joinUrl }
  // On a phone, newcomers read about the event before the form. Guests see their RSVP first.
  const answered = event.mine !== null || remembered !== null
  const about = event.summary ? (
    <Section title="About this event">
      <Markdown tree={await resolveLinks(actor, event.summaryTree, { source: `event:${event.id}` })} />
    </Section>
  ) : null
  const local = env().mode === 'local'
  return (
    <Page>
      {preview ? (
        <PreviewNotice event={preview} past={past} publish={publishDraft} />
      ) : (
        <EventJsonLd event={event} url={env().siteUrl + paths.event(event.slug)} community={site.name} />
      )}
      <div className="grid gap-x-16 gap-y-10 lg:grid-cols-[minmax(0,1fr)_22rem] lg:grid-rows-[auto_1fr]">
        <div className="min-w-0">
          {event.cover ? <UploadedPicture picture={event.cover} tallest={22} className="mb-8" /> : null}
          <PageHeader
            kicker={<span className="block first-letter:uppercase">{modeLabel(event.mode)}</span>}
            title={event.title}
            className="mb-4!"
          />
          <HostedBy site={site} className="mb-8" />
          {cancelled ? (
            <Notice tone="warning" title="This event is canceled." className="mb-6">
              {event.cancelReason ? <CancelReason text={event.cancelReason} /> : null}
            </Notice>
          ) : null}
          <Facts
            items={[
              { label: 'When', value: <When event={event} past={past} readerZone={readerZone(actor)} /> },
              {
                label: 'Where',
                value: (
                  <Where
                    words={whereLabel(asAttended(event), past, { state: event.mine?.state, access })}
                    place={asAttended(event).place}
                    past={over}
                  />
                ),
              },
              ...accessFacts(access),
              ...talkFacts(talks),
              ...privacyFacts(privacy),
              ...(cancelled ? [] : past ? numbersOf(event) : [{ label: 'Seats', value: <Seats event={event} /> }]),
              ...(names.length > 0 && board?.stage !== 'closed'
                ? [{ label: 'Guests', value: <GuestNames names={names} going={event.going} /> }]
                : []),
              ...(event.rsvpsUntil && !past && !cancelled
                ? [
                    {
                      label: 'RSVP by',
                      value: (
                        <Deadline until={event.rsvpsUntil} timeZone={event.timeZone} readerZone={readerZone(actor)} />
                      ),
                    },
                  ]
                : []),
            ]}
          />
          <p className="mt-6 flex flex-wrap gap-3 empty:hidden" inert={preview !== null}>
            {over ? null : (
              <>
                {board?.stage === 'running' ? <BoardLink slug={event.slug} board={board} /> : null}
                {about && !answered && !event.rsvpsClosed && (board?.stage ?? 'before') === 'before' ? (
                  <ButtonLink href="#rsvp" plain className="lg:hidden">
                    RSVP
                  </ButtonLink>
                ) : null}
                <ButtonLink href={paths.eventCalendar(event.slug)} variant="secondary" plain>
                  Add to calendar
                </ButtonLink>
              </>
            )}
            {!preview && (event.moderates || isOrganizer(actor)) ? (
              <ButtonLink href={paths.organizeEvent(event.id)} variant="secondary">
                {past ? 'See who RSVP’d' : 'See who’s going'}
              </ButtonLink>
            ) : null}
          </p>
          {answered ? null : about}
        </div>
        <div className="lg:row-span-2" inert={preview !== null}>
          <RsvpCard
            event={event}
            past={past}
            closed={board?.stage === 'closed'}
            member={
              actor.kind === 'member' && !preview
                ? {
                    name: actor.name,
                    acts: { rsvp: saveSeat, cancel: cancelSeat, undo: undoCancel },
                    subscribed: subscribed ?? false,
                    link,
                    // Moderators keep theirs.
                    roles: roles.flatMap(({ role, mine }) => (mine && role !== 'moderator' ? [role] : [])),
                    undo,
                  }
                : null
            }
            remembered={remembered}
            draft={kept}
            againDraft={againDraft}
            sent={sent === undefined ? null : sent === 'link' ? 'link' : 'request'}
            later={said === 'later'}
            mailbox={local ? paths.localMail() : null}
          />
          {over ? (
            <div className="mt-8">
              <SubscribeOffer subscribed={subscribed} source="event" />
            </div>
          ) : null}
        </div>
        <div className="min-w-0">
          {answered ? about : null}
          {directions || photo ? (
            <Section title="Getting there">
              <Directions text={directions} photo={photo} />
            </Section>
          ) : null}
          <TopicsSoFar board={board} slug={event.slug} past={over} />
          {roles.length > 0 ? (
            <Section id="roles" title={roles.some(({ open }) => open > 0) ? 'Help out' : 'Who does what'}>
              <RoleList
                event={event}
                roles={roles}
                acts={actor.kind === 'member' && !preview ? { claim, giveBack, showName } : null}
                over={over}
              />
            </Section>
          ) : null}
          {event.links.length > 0 ? (
            <Section title="Links">
              <ul className="grid gap-2">
                {event.links.map(({ label, url }) => (
                  <li key={url}>
                    <a href={url} rel="noopener nofollow" className="text-link wrap-anywhere">
                      {label}
                    </a>
                  </li>
                ))}
              </ul>
            </Section>
          ) : null}
        </div>
      </div>
    </Page>
  )
}

import type { ReactNode } from 'react'
import { FutureEventsOffer } from '#app/_shared/future-events-offer.tsx'
import { StillModerating } from '#app/_shared/still-moderating.tsx'
import { BoardLink, hasNotesOnBoard } from '#components/events/board-link.tsx'
import { DateTimeRow } from '#components/events/event-date-time.tsx'
import { Directions, guestAccessRowsOf, LocationRow } from '#components/events/location-and-directions.tsx'
import { ReadingRow } from '#components/events/reading-row.tsx'
import { RoleList } from '#components/events/roles/role-list.tsx'
import { Deadline } from '#components/events/rsvp/deadline.tsx'
import { RsvpCard } from '#components/events/rsvp/rsvp-card.tsx'
import { WayToJoinOnline } from '#components/events/way-to-join-online.tsx'
import { WithList } from '#components/events/with-list.tsx'
import { Section } from '#components/layout/page.tsx'
import { SubscribePrompt } from '#components/layout/subscribe-form.tsx'
import { privacySummaryRowsOf } from '#components/site/event-privacy-text.ts'
import { ButtonLink } from '#components/ui/button.tsx'
import { cx } from '#components/ui/cx.ts'
import { type DetailRow, LabeledDetailsList } from '#components/ui/labeled-details-list.tsx'
import { Markdown } from '#components/ui/markdown.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { UserText } from '#components/ui/user-text.tsx'
import { callLinkHintForViewer } from '#domains/events/venue/api'
import { builtInSummaryOf } from '#domains/events/view'
import { timeZoneOfActor } from '#lib/auth/actor'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { claim, giveBack, showName } from './actions.ts'
import type { EventPageData } from './load-event-page.ts'
import type { ViewerState } from './viewer-state.ts'

// The parts of an event's page, from top to bottom. In the preview of a draft, what a guest would press is `inert`.

type PageProp = { page: EventPageData }
type ViewerProps = PageProp & { viewer: ViewerState }

/** A summary of this many characters pushes the RSVP form off a laptop's first screen, so a button links to the form. */
const longSummaryLength = 500

export function WhenAndWhere({ page }: PageProp): ReactNode {
  const { actor, event, eventForViewer, past, upcoming, access } = page
  const state = (event.mine ?? upcoming?.remembered)?.state

  return (
    <>
      {event.status === 'cancelled' ? <CanceledNotice reason={event.cancelReason} /> : null}
      <DateTimeRow event={event} past={past} readerZone={timeZoneOfActor(actor)}>
        {upcoming ? (
          <a href={paths.eventCalendar(event.slug)} inert={page.preview !== null}>
            {t('Add to calendar')}
          </a>
        ) : null}
      </DateTimeRow>
      <LocationRow
        event={eventForViewer}
        past={past}
        hint={callLinkHintForViewer(eventForViewer, { state, access })}
        map={upcoming !== null}
      />
      <ReadingRow reading={event.reading} />
    </>
  )
}

function CanceledNotice({ reason }: { reason: string | null }): ReactNode {
  return (
    <Notice tone="warning" title={t('This event is canceled.')} className="basis-full">
      {reason ? <UserText text={reason} /> : null}
    </Notice>
  )
}

/** The button near the top while there is no Join: to a live board, or else the viewer's shortcut. */
export function TopButton({ page, viewer }: ViewerProps): ReactNode {
  const { event } = page
  const inert = page.preview !== null

  if (viewer.live)
    return (
      <p inert={inert}>
        <BoardLink slug={event.slug} board={page.gathering.board} wide />
      </p>
    )
  if (!viewer.shortcut) return null

  const { href, label } = viewer.shortcut
  const fitsLaptopScreen = event.summary.length < longSummaryLength && event.with.length <= 2

  return (
    <p inert={inert} className={cx(fitsLaptopScreen && 'lg:hidden')}>
      <ButtonLink href={href} plain wide>
        {label}
      </ButtonLink>
    </p>
  )
}

/** For notes that don't replace this page: those of an event that isn't over, was canceled, or is a draft. */
export function NotesButton({ page: { event } }: PageProp): ReactNode {
  return (
    <p>
      <ButtonLink href={paths.notes(event.slug)} variant="secondary" wide>
        {t('Read the notes')}
      </ButtonLink>
    </p>
  )
}

/** After the event, the closed board has what was written, also before any notes are published. */
export function ClosedBoardButton({ page: { event, upcoming, gathering } }: PageProp): ReactNode {
  if (upcoming || !hasNotesOnBoard(event, gathering.board)) return null

  return (
    <p>
      <BoardLink slug={event.slug} board={gathering.board} variant="secondary" wide />
    </p>
  )
}

/** The link to the call, the door code, privacy and the deadline for RSVPs. */
export function Details({ page }: PageProp): ReactNode {
  const { event, access, upcoming } = page
  // Once the meeting is open, Join takes the place of the link.
  const shownAccess = access && upcoming?.join ? { ...access, joinUrl: null } : access

  const rows = [
    ...guestAccessRowsOf(shownAccess, event.slug),
    ...privacySummaryRowsOf(page.gathering.privacy),
    ...deadlineRowsOf(page),
  ]

  return rows.length > 0 ? <LabeledDetailsList items={rows} /> : null
}

function deadlineRowsOf({ actor, event, upcoming }: EventPageData): DetailRow[] {
  if (!event.rsvpsUntil || !upcoming) return []

  const value = <Deadline until={event.rsvpsUntil} timeZone={event.timeZone} readerZone={timeZoneOfActor(actor)} />
  return [{ label: t('RSVP by'), value }]
}

export function Summary({ page: { event, summary } }: PageProp): ReactNode {
  const builtIn = builtInSummaryOf(event, new Date())

  return (
    <>
      {summary ? <Markdown tree={summary} /> : null}
      {builtIn ? <p className="prose-quorum">{builtIn}</p> : null}
      <WithList rows={event.with} />
    </>
  )
}

/** The RSVP card. Below it, a member may be offered future events. */
export function Rsvp({ page, viewer }: ViewerProps): ReactNode {
  const { actor, event, query, upcoming } = page
  const onlineInstead = viewer.card.sent ? null : upcoming?.onlineInstead

  return (
    <div
      // A member's press leads here, unless it gave them Join, which must then stay in sight at the top.
      id={upcoming?.join && query.said === 'yes' ? undefined : 'answer'}
      inert={page.preview !== null}
      className={cx(
        'grid scroll-mt-24 gap-3 lg:scroll-mt-96',
        viewer.cardComesLast && 'poster-last',
        viewer.cardIsSecondChoice && 'second-choice',
      )}
    >
      <RsvpCard {...viewer.card} />
      {actor.kind === 'member' && event.moderates ? (
        <StillModerating giveBack={giveBack} actor={actor} event={event} email={actor.email} />
      ) : null}
      {onlineInstead ? <WayToJoinOnline slug={event.slug} way={onlineInstead} /> : null}
      {actor.kind === 'member' && viewer.offersFutureEvents ? (
        <FutureEventsOffer eventId={event.id} email={actor.email} path={paths.event(event.slug)} chose={query.chose} />
      ) : null}
    </div>
  )
}

export function GettingThere({ directions, venuePhoto }: NonNullable<EventPageData['upcoming']>): ReactNode {
  if (!directions && !venuePhoto) return null

  return (
    <Section title={t('Getting there')}>
      <Directions text={directions} photo={venuePhoto} />
    </Section>
  )
}

export function Roles({ page, viewer }: ViewerProps): ReactNode {
  const { roles } = page
  if (roles.length === 0) return null

  return (
    <Section id="roles" title={roles.some(({ open }) => open > 0) ? t('Help out') : t('Who does what')}>
      <RoleList
        event={page.event}
        roles={roles}
        actions={viewer.mayTakeRoles ? { claim, giveBack, showName } : null}
        over={!page.upcoming}
        showsAvatars={page.gathering.showsAvatars}
      />
    </Section>
  )
}

export function Links({ page: { event } }: PageProp): ReactNode {
  if (event.links.length === 0) return null

  return (
    <Section title={t('Links')}>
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
  )
}

export function Subscribe({ page }: PageProp): ReactNode {
  return (
    <div className="order-1 mt-5 empty:hidden">
      <SubscribePrompt subscribed={page.subscribed} source="event" />
    </div>
  )
}

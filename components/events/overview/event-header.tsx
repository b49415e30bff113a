import { ArrowUpRight, ChevronLeft, Pencil, StickyNote } from 'lucide'
import type { ReactNode } from 'react'
import { EventCover } from '#components/events/event-cover.tsx'
import { countPeopleToApprove } from '#components/events/guests/guest-counts.ts'
import { Tabs } from '#components/layout/tabs.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { NavLink } from '#components/ui/nav-link.tsx'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { isPublishedAndUpcoming } from '#domains/events/rules-status'
import type { EventView } from '#domains/events/view'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'
import { ShortEventTime } from './short-event-time.tsx'
import { StatusBadge } from './status-badge.tsx'

export type EventPageKey = 'overview' | 'guests' | 'door' | 'moderators' | 'messages' | 'notes' | 'edit'

type Props = {
  event: EventView
  /** Null for a viewer who may not see the guests. */
  managed: ManagedEvent | null
  edits: boolean
  now: Date
}

/** The top of all of an event's pages in Organize. On narrow screens, its links are in the bar instead. */
export function EventHeader({ event, managed, edits, now }: Props): ReactNode {
  return (
    <header className="event-header">
      <EventCover event={event} shape="square" simple decorative />
      <div className="min-w-0">
        <h1>
          <bdi>{event.title}</bdi>
        </h1>
        <p>
          <EventBadges event={event} managed={managed} now={now} />
          <ShortEventTime event={event} now={now} />
        </p>
      </div>
      <EventLinks event={event} edits={edits} />
    </header>
  )
}

/** The event's status, and how many people wait for approval. */
function EventBadges({ event, managed, now }: Omit<Props, 'edits'>): ReactNode {
  if (managed?.skippedFrom) return <Badge tone="no">{t('Skipped')}</Badge>

  const toApprove = managed && isPublishedAndUpcoming(managed, now) ? countPeopleToApprove(managed.parties) : 0
  return (
    <>
      <StatusBadge event={event} hasSharedNotes={managed?.hasSharedNotes ?? null} now={now} />
      {toApprove > 0 ? <Badge tone="now">{t('{count} to approve', { count: toApprove })}</Badge> : null}
    </>
  )
}

type LinksProps = { event: { id: string; slug: string }; edits: boolean }

/** What the bar of a narrow screen has on an event's pages. */
export function EventBarLinks({ event, edits }: LinksProps): ReactNode {
  return (
    <>
      {edits ? (
        <NavLink href={paths.organizeEvents()} current={false} className="-ms-3 min-w-11 gap-0.5 px-1.5">
          <Icon of={ChevronLeft} size={20} />
          {/* On a phone, only English leaves room for this word. */}
          <span className="max-[22.5rem]:sr-only max-[28rem]:not-[:lang(en)]:sr-only">{t('Events')}</span>
        </NavLink>
      ) : null}
      <EventLinks event={event} edits={edits} />
    </>
  )
}

function EventLinks({ event: { id, slug }, edits }: LinksProps): ReactNode {
  const links = [
    ...(edits ? [{ label: t('Edit event'), icon: Pencil, href: paths.organizeEdit(id) }] : []),
    { label: t('Board'), icon: StickyNote, href: paths.board(slug) },
    { label: tIn('verb', 'View'), icon: ArrowUpRight, href: paths.event(slug) },
  ]

  return (
    <div className="event-links">
      {links.map(({ label, icon, href }) => (
        <NavLink key={href} href={href}>
          <Icon of={icon} />
          {label}
        </NavLink>
      ))}
    </div>
  )
}

type TabsProps = { eventId: string; active: EventPageKey; edits: boolean }

/** The tabs have their own context for translators, since all six must fit one row of a phone. */
export function EventTabs({ eventId: id, active, edits }: TabsProps): ReactNode {
  const tabs = [
    { key: 'overview', label: tIn('short tab', 'Overview'), href: paths.organizeEvent(id) },
    { key: 'guests', label: tIn('short tab', 'Guests'), href: paths.organizeGuests(id) },
    { key: 'door', label: tIn('short tab', 'Check-in'), href: paths.organizeDoor(id) },
    { key: 'moderators', label: tIn('short tab', 'Roles'), href: paths.organizeModerators(id) },
    ...(edits ? [{ key: 'messages', label: tIn('short tab', 'Emails'), href: paths.organizeMessages(id) }] : []),
    { key: 'notes', label: tIn('short tab', 'Notes'), href: paths.organizeNotes(id) },
  ]

  return <Tabs label={t('This event')} tabs={tabs} active={active} />
}

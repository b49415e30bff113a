import type { ReactNode } from 'react'
import { DoneNotice } from '#components/desk/done-notice.tsx'
import { EventGlance } from '#components/events/overview/event-glance.tsx'
import { DeskNav, SubNav } from '#components/layout/desk-nav.tsx'
import { Page } from '#components/layout/page.tsx'
import type { DeskEvent } from '#lib/events/queries'
import { paths } from '#lib/paths'
import { seatedPeople } from '../guests/expected.ts'

export type EventRoom = 'overview' | 'guests' | 'door' | 'moderators' | 'messages' | 'edit'

/** The frame of an event’s pages for organizers: title, status and tabs. */
export function EventFrame({
  event,
  room,
  edits,
  now,
  done,
  alone = false,
  children,
}: {
  event: DeskEvent
  room: EventRoom
  /** True for organizers. Moderators see only guests and roles. */
  edits: boolean
  now: Date
  /** The `done` parameter of the URL. */
  done: string | string[] | undefined
  /** Whether the viewer sees no other page of the event. */
  alone?: boolean
  children: ReactNode
}): ReactNode {
  const { id } = event
  const going = seatedPeople(event.parties)
  const rooms = [
    { room: 'overview', label: 'Overview', href: paths.organizeEvent(id) },
    { room: 'guests', label: 'Guests', href: paths.organizeGuests(id), count: going },
    { room: 'door', label: 'Check-in', href: paths.organizeDoor(id) },
    {
      room: 'moderators',
      label: 'Roles',
      href: paths.organizeModerators(id),
      count: event.moderators.length + event.helpers,
    },
    ...(edits
      ? [
          { room: 'messages', label: 'Emails', href: paths.organizeMessages(id) },
          { room: 'edit', label: 'Edit', href: paths.organizeEdit(id) },
        ]
      : []),
  ]
  return (
    <Page className="group/desk">
      {edits ? <DeskNav active="events" /> : null}
      <DoneNotice done={done} />
      <header className="mb-4 grid gap-1 sm:gap-2">
        <h1 dir="auto" className="heading-tight text-title wrap-anywhere">
          {event.title}
        </h1>
        <p className="text-muted">
          <EventGlance event={event} now={now} />
        </p>
        {alone ? null : (
          <SubNav
            label="This event"
            links={rooms.map(({ room: name, ...link }) => ({ ...link, current: name === room }))}
          />
        )}
      </header>
      <div>{children}</div>
    </Page>
  )
}

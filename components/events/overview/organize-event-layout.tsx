import type { ReactNode } from 'react'
import type { HelpSubject } from '#components/layout/help-sections.ts'
import { EventNav, type EventPageKey } from '#components/layout/organize-nav.tsx'
import { Page } from '#components/layout/page.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { directionOf } from '#lib/text/unicode'
import { EventStatusLine } from './event-status-line.tsx'

/** The layout of an event’s pages in Organize: navigation, title and status. The overview renders its own title. */
export function OrganizeEventLayout({
  event,
  activePage: room,
  edits,
  now,
  done,
  hidesNav: alone = false,
  children,
}: {
  event: ManagedEvent
  activePage: EventPageKey
  /** Whether the viewer may edit the event. If not, the navigation offers only the pages that moderators may see. */
  edits: boolean
  now: Date
  /** The URL's `?done=` parameter, which selects the success message to show. */
  done: string | string[] | undefined
  /** Hides the navigation, for a viewer who has access to no other page of the event. */
  hidesNav?: boolean
  children: ReactNode
}): ReactNode {
  return (
    <Page className="group/organize">
      {alone ? null : <EventNav event={event} active={room} edits={edits} help={helpSubjectOf(room, event, now)} />}
      <SuccessNotice done={done} />
      {room === 'overview' ? null : (
        <header className="mb-4 grid gap-1 sm:mb-6 sm:gap-2">
          <h1 dir={directionOf(event.title)} className="heading-tight text-title wrap-anywhere">
            {event.title}
          </h1>
          <p className="text-muted">
            <EventStatusLine event={event} now={now} />
          </p>
        </header>
      )}
      <div>{children}</div>
    </Page>
  )
}

/** On two pages, the fitting section of Help depends on the event. */
function helpSubjectOf(page: EventPageKey, { status, overAt }: ManagedEvent, now: Date): HelpSubject {
  if (page === 'overview' && status === 'cancelled') return 'cancel'
  if (page === 'messages' && overAt <= now) return 'messages-afterward'

  return page
}

import type { ReactNode } from 'react'
import { CoverTint } from '#components/events/event-cover.tsx'
import { HeldAfterRestoreNotice } from '#components/events/messages/held-after-restore.tsx'
import { EventBarLinks, EventHeader, type EventPageKey, EventTabs } from '#components/events/overview/event-header.tsx'
import type { HelpSubject } from '#components/layout/help-sections.ts'
import { Page } from '#components/layout/page.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { getStillHeldItems } from '#domains/events/messages/queries-held'
import { getEvent, getEventWithGuestCounts } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { currentActor } from '#lib/http/current-request'
import { notFoundPage } from './error-pages.tsx'
import { OrganizeFrame } from './organize-frame.tsx'

type Props = {
  event: { id: string; slug: string }
  activePage: EventPageKey
  help?: HelpSubject
  /** The URL's `?done=` parameter, which selects the success message to show. */
  done?: string | string[] | undefined
  children: ReactNode
}

/** A page of an event in Organize. It loads the header itself, so that all of the event's pages have the same one. */
export async function OrganizeEventLayout(props: Props): Promise<ReactNode> {
  const { event, activePage, help = activePage, done, children } = props
  const actor = await currentActor()
  const [view, found, held] = await Promise.all([
    getEvent(actor, event.slug),
    getEventWithGuestCounts(actor, event.id),
    getStillHeldItems(actor),
  ])
  if (!view) return notFoundPage()

  const edits = mayEditEvents(actor)
  // Hosts and note-takers may open only one page, so they get no tabs and no counts.
  const managed = found.ok ? found.value : null

  return (
    <OrganizeFrame active="events" help={help} barLinks={<EventBarLinks event={view} edits={edits} />}>
      <Page className="group/organize">
        <CoverTint event={view} />
        <EventHeader event={view} managed={managed} edits={edits} now={new Date()} />
        {managed ? <EventTabs eventId={event.id} active={activePage} edits={edits} /> : null}
        <SuccessNotice done={done} />
        <HeldAfterRestoreNotice items={held.filter(({ eventId }) => eventId === event.id)} />
        <div>{children}</div>
      </Page>
    </OrganizeFrame>
  )
}

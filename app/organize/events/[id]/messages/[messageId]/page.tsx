import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { refusedPage } from '#app/organize/error-pages.tsx'
import { deleteDraft, stop, stopWaiting, takeOff, write } from '#app/organize/message-actions'
import { OrganizeEventLayout } from '#app/organize/organize-event-layout.tsx'
import { MessageEditor } from '#components/events/messages/message-editor.tsx'
import { OnRsvpPageNotice } from '#components/events/messages/on-rsvp-page-notice.tsx'
import { getMessage } from '#domains/events/messages/queries'
import { getEventWithGuestCounts } from '#domains/events/pages/queries'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { paths } from '#lib/paths'
import { pageNumber } from '#lib/text/schemas'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Organize: message to guests'), robots: { index: false } })

export default async function MessagePage({
  params,
  searchParams,
}: PageProps<'/organize/events/[id]/messages/[messageId]'>): Promise<ReactNode> {
  const { id: eventId, messageId: id } = await params
  const actor = await requireMember(paths.organizeMessage(eventId, id))
  const { done, at, page, waitlist } = await searchParams
  const found = await getMessage(actor, { eventId, id, page: pageNumber.parse(page) }, readTopicTeaser)
  if (!found.ok) return refusedPage(found.failure)
  const event = await getEventWithGuestCounts(actor, eventId)
  if (!event.ok) return refusedPage(event.failure)
  return (
    <OrganizeEventLayout event={event.value} activePage="messages" done={done}>
      {found.value.onRsvpPage ? <OnRsvpPageNotice id={id} eventId={eventId} takeOff={takeOff} /> : null}
      <MessageEditor
        key={String(at)}
        id={id}
        message={found.value}
        who={actor.id}
        membersOnly={isMembersOnly(await currentSite())}
        withWaitlist={waitlist === '1'}
        write={write}
        stop={stop}
        deleteDraft={deleteDraft}
        stopWaiting={stopWaiting}
      />
    </OrganizeEventLayout>
  )
}

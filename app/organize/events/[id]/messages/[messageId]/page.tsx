import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { stop, write } from '#app/organize/message-actions'
import { Refused } from '#components/desk/refused.tsx'
import { MessageEditor } from '#components/events/messages/message-editor.tsx'
import { EventFrame } from '#components/events/overview/event-frame.tsx'
import { currentActor } from '#lib/auth/current'
import { getMessage } from '#lib/events/messages/queries'
import { getDeskEvent } from '#lib/events/queries'
import { setStatus } from '#lib/http/context'
import { paths } from '#lib/paths'
import { statusOfKind } from '#lib/result'
import { pageNumber } from '#lib/text'

export const metadata: Metadata = { title: 'Organize: message to guests', robots: { index: false } }

export default async function MessagePage({
  params,
  searchParams,
}: PageProps<'/organize/events/[id]/messages/[messageId]'>): Promise<ReactNode> {
  const { id: eventId, messageId: id } = await params
  const actor = await currentActor()
  if (actor.kind === 'visitor') redirect(paths.signIn(paths.organizeMessage(eventId, id)))
  const { done, at, page } = await searchParams
  const found = await getMessage(actor, { eventId, id, page: pageNumber.parse(page) })
  const event = found.ok ? await getDeskEvent(actor, eventId) : found
  if (!found.ok || !event.ok) {
    const failure = found.ok ? null : found.failure
    setStatus(failure ? statusOfKind[failure.kind] : 404)
    return <Refused {...failure} message={failure?.message ?? 'We can’t find that event.'} />
  }
  return (
    <EventFrame event={event.value} room="messages" edits now={new Date()} done={done}>
      <MessageEditor key={String(at)} id={id} message={found.value} who={actor.id} write={write} stop={stop} />
    </EventFrame>
  )
}

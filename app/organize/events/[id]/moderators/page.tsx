import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { Refused } from '#components/desk/refused.tsx'
import { EventFrame } from '#components/events/overview/event-frame.tsx'
import { EventRoles } from '#components/events/roles/event-roles.tsx'
import { currentActor } from '#lib/auth/current'
import { mayEditEvents } from '#lib/events/policy'
import { getDeskEvent } from '#lib/events/queries'
import { getDeskRoles } from '#lib/events/roles/queries'
import { setStatus } from '#lib/http/context'
import { paths } from '#lib/paths'
import { type Failure, statusOfKind } from '#lib/result'
import { assign, remove, uninvite } from './actions.ts'

export const metadata: Metadata = { title: 'Organize: roles', robots: { index: false } }

/** Who does what at an event. The address is from when that was only moderators. */
export default async function RolesPage({
  params,
  searchParams,
}: PageProps<'/organize/events/[id]/moderators'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await currentActor()
  if (actor.kind === 'visitor') redirect(paths.signIn(paths.organizeModerators(id)))
  const event = await getDeskEvent(actor, id)
  if (!event.ok) return refusal(event.failure)
  const roles = await getDeskRoles(actor, id)
  if (!roles.ok) return refusal(roles.failure)
  const edits = mayEditEvents(actor)
  return (
    <EventFrame event={event.value} room="moderators" edits={edits} now={new Date()} done={(await searchParams).done}>
      <EventRoles eventId={id} {...roles.value} actions={edits ? { assign, remove, uninvite } : null} />
    </EventFrame>
  )
}

function refusal(failure: Failure): ReactNode {
  setStatus(statusOfKind[failure.kind])
  return <Refused {...failure} />
}

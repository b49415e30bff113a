import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { Refused } from '#components/desk/refused.tsx'
import { DoorList } from '#components/events/check-in/door-list.tsx'
import { ScannedGuest } from '#components/events/check-in/scanned-guest.tsx'
import { EventFrame } from '#components/events/overview/event-frame.tsx'
import { currentActor } from '#lib/auth/current'
import { getDoor } from '#lib/events/check-in/queries'
import { doorOpensAt } from '#lib/events/check-in/rules'
import { mayEditEvents, maySeeGuests } from '#lib/events/policy'
import { getDoorEvent } from '#lib/events/queries'
import { setStatus } from '#lib/http/context'
import { paths } from '#lib/paths'
import { statusOfKind } from '#lib/result'
import { tick } from './actions.ts'

export const metadata: Metadata = { title: 'Organize: check-in', robots: { index: false } }

/** Who is here. The QR code of a guest opens it with `guest`; nothing happens before a press of a button. */
export default async function DoorPage({
  params,
  searchParams,
}: PageProps<'/organize/events/[id]/door'>): Promise<ReactNode> {
  const { id } = await params
  const { guest: scanned } = await searchParams
  const actor = await currentActor()
  if (actor.kind === 'visitor')
    redirect(paths.signIn(paths.organizeDoor(id, typeof scanned === 'string' ? scanned : undefined)))
  const [event, door] = await Promise.all([getDoorEvent(actor, id), getDoor(actor, id)])
  const refused = event.ok ? (door.ok ? null : door.failure) : event.failure
  if (!event.ok || !door.ok) {
    setStatus(refused ? statusOfKind[refused.kind] : 500)
    return refused ? <Refused {...refused} /> : null
  }
  const { guests } = door.value
  const { status, moderators } = event.value
  const isHost = !maySeeGuests(actor, { status, moderatorIds: moderators.map((one) => one.id) })
  const now = new Date()
  const opensAt = doorOpensAt(event.value)
  return (
    <EventFrame event={event.value} room="door" edits={mayEditEvents(actor)} now={now} done={undefined} alone={isHost}>
      {scanned === undefined ? null : (
        <ScannedGuest
          action={tick}
          eventId={id}
          isOrganizer={mayEditEvents(actor)}
          guest={guests.find(({ personId }) => personId === scanned) ?? null}
        />
      )}
      <DoorList
        key={String(scanned)}
        eventId={id}
        isOrganizer={mayEditEvents(actor)}
        guests={guests}
        opens={opensAt && { at: opensAt.toISOString(), now: opensAt <= now }}
      />
    </EventFrame>
  )
}

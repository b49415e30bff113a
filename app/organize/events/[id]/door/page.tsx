import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { refusedPage } from '#app/organize/error-pages.tsx'
import { OrganizeEventLayout } from '#app/organize/organize-event-layout.tsx'
import { OrganizeFrame } from '#app/organize/organize-frame.tsx'
import { CheckInList } from '#components/events/check-in/check-in-list.tsx'
import { CodeForOtherDay } from '#components/events/check-in/code-for-other-day.tsx'
import { ScannedGuest } from '#components/events/check-in/scanned-guest.tsx'
import { getCheckInList, getOtherDayScan } from '#domains/events/check-in/queries'
import { walkInsOpenAt } from '#domains/events/check-in/rules'
import { getCheckInEvent } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { approveAtCheckIn, tick } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: check-in'), robots: { index: false } })

/** A guest's QR code opens this page with `?guest=`. Only pressing a button checks the guest in. */
export default async function DoorPage({
  params,
  searchParams,
}: PageProps<'/organize/events/[id]/door'>): Promise<ReactNode> {
  const { id } = await params
  const { guest: scanned } = await searchParams
  const scannedId = typeof scanned === 'string' ? scanned : undefined
  const actor = await requireMember(paths.organizeDoor(id, scannedId))

  const now = new Date()
  const otherDay = scanned === undefined ? null : await getOtherDayScan(actor, id, now)
  if (otherDay)
    return (
      <OrganizeFrame active="events" help="door">
        <CodeForOtherDay {...otherDay} personId={scannedId} />
      </OrganizeFrame>
    )

  const [event, door] = await Promise.all([getCheckInEvent(actor, id), getCheckInList(actor, id)])
  if (!event.ok) return refusedPage(event.failure)
  if (!door.ok) return refusedPage(door.failure)
  const { guests } = door.value
  const opensAt = walkInsOpenAt(event.value)
  return (
    <OrganizeEventLayout event={event.value} activePage="door">
      {scanned === undefined ? null : (
        <ScannedGuest
          action={tick}
          eventId={id}
          isOrganizer={mayEditEvents(actor)}
          guest={guests.find(({ personId }) => personId === scanned) ?? null}
        />
      )}
      <CheckInList
        key={String(scanned)}
        eventId={id}
        isOrganizer={mayEditEvents(actor)}
        list={door.value}
        approve={approveAtCheckIn}
        hybrid={event.value.mode === 'hybrid'}
        past={event.value.overAt <= now}
        opens={opensAt && { at: opensAt.toISOString(), now: opensAt <= now }}
      />
    </OrganizeEventLayout>
  )
}

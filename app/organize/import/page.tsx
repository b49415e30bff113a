import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { Refused } from '#components/desk/refused.tsx'
import { ImportForm } from '#components/import/import-form.tsx'
import { DeskNav } from '#components/layout/desk-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { isOrganizer } from '#lib/auth/actor'
import { currentActor } from '#lib/auth/current'
import { zoneOptions } from '#lib/dates'
import { getDeskEvent } from '#lib/events/queries'
import { setStatus } from '#lib/http/context'
import { paths } from '#lib/paths'
import { ok, organizersOnly, statusOfKind } from '#lib/result'
import { currentSite } from '#lib/site/current'

export const metadata: Metadata = { title: 'Organize: import', robots: { index: false } }

export default async function ImportPage({ searchParams }: PageProps<'/organize/import'>): Promise<ReactNode> {
  const eventId = (await searchParams).event?.toString()
  const actor = await currentActor()
  if (actor.kind === 'visitor') redirect(paths.signIn(paths.organizeImport(eventId)))
  const allowed = isOrganizer(actor) ? ok(null) : organizersOnly('import')
  const found = allowed.ok && eventId ? await getDeskEvent(actor, eventId) : allowed
  if (!found.ok) {
    setStatus(statusOfKind[found.failure.kind])
    return <Refused {...found.failure} />
  }
  const event = found.value
  const { timeZone } = await currentSite()
  return (
    <Page className="group/desk">
      <DeskNav active={event ? 'events' : 'import'} />
      <PageHeader
        title={event ? 'Import guests' : 'Import'}
        lead={
          event
            ? `Add people to “${event.title}”.`
            : 'Bring your people and your past. We send no email unless you ask.'
        }
      />
      <noscript>
        <Notice tone="warning" title="Turn on JavaScript to import." className="mb-6" />
      </noscript>
      <ImportForm
        key={event?.id}
        eventId={event?.id}
        separateSeats={event?.separateSeats ?? false}
        timeZone={timeZone}
        zones={[...new Set([timeZone, ...zoneOptions().map(({ value }) => value)])]}
      />
    </Page>
  )
}

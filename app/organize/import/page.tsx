import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { refusedPage, requireMember } from '#app/guard'
import { ExportSection } from '#components/export/export-section.tsx'
import { ImportForm } from '#components/import/import-form.tsx'
import { EventNav, OrganizeNav } from '#components/layout/organize-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { upcomingRsvpCloseOf } from '#domains/events/invitations/rules'
import { getEventWithGuestCounts } from '#domains/events/pages/queries'
import { getListBacklog } from '#domains/mail/daily-limit'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { isOrganizer } from '#lib/auth/actor'
import { paths } from '#lib/paths'
import { ok, organizersOnly } from '#lib/result'
import { zoneOptions } from '#lib/time/zone-input'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Organize: import and export'), robots: { index: false } })

export default async function ImportPage({ searchParams }: PageProps<'/organize/import'>): Promise<ReactNode> {
  const eventId = (await searchParams).event?.toString()
  const actor = await requireMember(paths.organizeImport(eventId))
  const allowed = isOrganizer(actor) ? ok(null) : organizersOnly(t('Only organizers can import.'))
  const found = allowed.ok && eventId ? await getEventWithGuestCounts(actor, eventId) : allowed
  if (!found.ok) return refusedPage(found.failure)
  const event = found.value
  const site = await currentSite()
  const { timeZone } = site
  return (
    <Page className="group/organize">
      {event ? <EventNav event={event} active="guests" help="import-people" edits /> : <OrganizeNav active="import" />}
      <PageHeader
        title={event ? t('Import guests') : t('Import and export')}
        lead={
          event
            ? t('Add people to “{title}”.', { title: event.title })
            : t('Bring your people and your past. We send no email unless you ask, except to correct calendar invites.')
        }
      />
      <noscript>
        <Notice tone="warning" title={t('Turn on JavaScript to import.')} className="mb-6" />
      </noscript>
      <ImportForm
        key={event?.id}
        eventId={event?.id}
        separateSeats={event?.separateSeats ?? false}
        backlog={await getListBacklog(event)}
        rsvpsCloseAt={event && upcomingRsvpCloseOf(event, new Date())}
        timeZone={timeZone}
        zones={[...new Set([timeZone, ...zoneOptions().map(({ value }) => value)])]}
      />
      {event ? null : (
        <div className="mt-12 max-w-[46rem] border-line border-b">
          <ExportSection membersOnly={isMembersOnly(site)} />
        </div>
      )}
    </Page>
  )
}

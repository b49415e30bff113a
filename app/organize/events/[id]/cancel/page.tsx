import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { forbiddenPage, refusedPage, requireMember } from '#app/guard'
import { CancelForm } from '#components/events/edit/cancel-form.tsx'
import { EventStatusLine } from '#components/events/overview/event-status-line.tsx'
import { EventNav } from '#components/layout/organize-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { previewEditOrStatusChange } from '#domains/events/changes/queries'
import { getEventWithGuestCounts } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { cancel } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: cancel an event'), robots: { index: false } })

export default async function CancelPage({ params }: PageProps<'/organize/events/[id]/cancel'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizeCancel(id))
  if (!mayEditEvents(actor)) return forbiddenPage(t('Only organizers can manage events.'))
  const found = await getEventWithGuestCounts(actor, id)
  if (!found.ok) return refusedPage(found.failure)
  const event = found.value
  const now = new Date()
  const possible = await previewEditOrStatusChange(actor, id, { action: 'cancel', reason: '' })
  const refusal =
    event.status === 'cancelled' ? t('This event is already canceled.') : possible.ok ? null : possible.failure.message
  return (
    <Page width="organize">
      <EventNav event={event} active="overview" help="cancel" edits />
      <PageHeader kicker={t('Cancel event')} title={event.title} lead={<EventStatusLine event={event} now={now} />} />
      {refusal || !possible.ok ? (
        <Notice tone="warning" title={refusal}>
          <ButtonLink href={paths.organizeEvent(id)} variant="secondary" size="small">
            {t('Back to the event')}
          </ButtonLink>
        </Notice>
      ) : (
        <CancelForm who={actor.id} action={cancel} eventId={id} confirmation={possible.value} />
      )}
    </Page>
  )
}

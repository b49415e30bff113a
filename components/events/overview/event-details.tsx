import type { ReactNode } from 'react'
import { type DetailRow, LabeledDetailsList } from '#components/ui/labeled-details-list.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { modeLabel } from '#domains/events/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = { event: ManagedEvent; past: boolean; edits: boolean }

/** Where an event is, and who moderates it. `menu` stands beside the heading. */
export function EventDetails({ event, past, edits, menu }: Props & { menu: ReactNode }): ReactNode {
  const where = [event.place, modeLabel(event.mode as Parameters<typeof modeLabel>[0])].filter(Boolean).join(', ')
  const moderators = event.moderators.map(({ name }) => name).join(', ') || t('No one yet')
  const rows = [
    {
      label: t('Where'),
      value: (
        <span dir="auto" className="block first-letter:uppercase">
          {where}
        </span>
      ),
    },
    { label: t('Moderators'), value: <span dir="auto">{moderators}</span> },
    ...(edits ? organizersRowsOf(event, past) : []),
  ]

  return (
    <section className="event-details">
      <h2 className="text-lead">{t('Details')}</h2>
      {menu}
      <LabeledDetailsList items={rows} />
    </section>
  )
}

function organizersRowsOf({ mode, joinUrl, joinDetails, seriesId }: ManagedEvent, past: boolean): DetailRow[] {
  const rows: DetailRow[] = []
  const hasCall = mode !== 'in-person' && !past

  if (hasCall) rows.push({ label: t('Link to join'), value: joinUrl ?? t('Not set yet') })
  if (hasCall && joinDetails)
    rows.push({ label: t('How to join'), value: <span className="whitespace-pre-line">{joinDetails}</span> })
  if (seriesId)
    rows.push({
      label: t('Series'),
      value: <TextLink href={paths.organizeSeries(seriesId)}>{t('All dates of this series')}</TextLink>,
    })

  return rows
}

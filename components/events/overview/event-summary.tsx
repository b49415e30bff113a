import { Copy, Globe, Repeat } from 'lucide'
import type { ReactNode } from 'react'
import { countExpectedGuests, countSeatedPeople } from '#components/events/guests/guest-counts.ts'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { Avatars } from '#components/ui/avatar.tsx'
import { Card } from '#components/ui/card.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { LabeledDetailsList } from '#components/ui/labeled-details-list.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { peopleCountText } from '#domains/events/seats-and-waitlist/view'
import { modeLabel } from '#domains/events/view'
import { isolateBidi } from '#domains/mail/render-html-and-text'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { type Figure, furtherFigureRows } from './event-statistics.tsx'

type Props = {
  event: ManagedEvent
  past: boolean
  edits: boolean
  url: string
  figures: readonly Figure[]
  /** The names of the last few guests who got a seat. */
  names: readonly string[]
  unconfirmed: number
}

export function EventSummary({ event, past, edits, url, figures, names, unconfirmed }: Props): ReactNode {
  const { id, slug, place, joinUrl, joinDetails, moderators, parties, seriesId } = event
  const mode = event.mode as Parameters<typeof modeLabel>[0]
  const online = mode !== 'in-person' && !past
  const { going } = countExpectedGuests(parties)
  const plusOnes = countSeatedPeople(parties) - going
  const links = [
    { label: t('Event page'), icon: Globe, href: paths.event(slug) },
    ...(edits ? [{ label: t('Copy event'), icon: Copy, href: paths.organizeEventCopy(id) }] : []),
    ...(edits && !seriesId ? [{ label: t('Repeat event'), icon: Repeat, href: paths.organizeNewSeries(id) }] : []),
  ]
  const nameList = names.map(isolateBidi).join(', ')
  const guests = (
    <span className="flex flex-wrap items-center gap-x-3 gap-y-1 wrap-anywhere">
      <Avatars names={names} most={8} size="small" />
      {going > names.length
        ? t('{names}, and {count} more', { names: nameList, count: going - names.length })
        : nameList}
    </span>
  )
  return (
    <div className="mb-5 grid gap-5 lg:grid-cols-[minmax(0,1fr)_20rem]">
      <Card as="section">
        <h2 className="mb-3 text-lead">{t('Details')}</h2>
        <LabeledDetailsList
          items={[
            ...(names.length > 0 ? [{ label: t('Guests'), value: guests }] : []),
            ...(plusOnes > 0 && !past ? [{ label: t('They bring'), value: peopleCountText(plusOnes) }] : []),
            ...(unconfirmed > 0 && !past
              ? [{ label: t('Not confirmed yet'), value: peopleCountText(unconfirmed) }]
              : []),
            ...furtherFigureRows(figures),
            {
              label: t('Moderators'),
              value: <span dir="auto">{moderators.map(({ name }) => name).join(', ') || t('No one yet')}</span>,
            },
            {
              label: t('Where'),
              value: (
                <span dir="auto" className="block first-letter:uppercase">
                  {[place, modeLabel(mode)].filter(Boolean).join(', ')}
                </span>
              ),
            },
            ...(edits && online
              ? [
                  {
                    label: t('Link to join'),
                    value: <span className="wrap-anywhere">{joinUrl ?? t('Not set yet')}</span>,
                  },
                ]
              : []),
            ...(edits && online && joinDetails
              ? [
                  {
                    label: t('How to join'),
                    value: <span className="whitespace-pre-line wrap-anywhere">{joinDetails}</span>,
                  },
                ]
              : []),
            ...(edits && seriesId
              ? [
                  {
                    label: t('Series'),
                    value: <TextLink href={paths.organizeSeries(seriesId)}>{t('All dates of this series')}</TextLink>,
                  },
                ]
              : []),
          ]}
        />
      </Card>
      <Card as="section">
        <h2 className="text-lead">{t('Links')}</h2>
        {event.status === 'published' && !past ? (
          <CopyableTextBox label={t('Link to the event')} text={url} short />
        ) : null}
        <ul className="mt-2 divide-y divide-line">
          {links.map(({ label, icon, href }) => (
            <li key={label}>
              <TextLink href={href} className="title-link flex items-center gap-3 py-2.5 font-semibold">
                <Icon of={icon} size={18} />
                {label}
              </TextLink>
            </li>
          ))}
        </ul>
      </Card>
    </div>
  )
}

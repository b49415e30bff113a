import type { ReactNode } from 'react'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { CellNote, OnPhone, Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { describePattern } from '#domains/events/recurrence/rules'
import { seriesName } from '#domains/events/recurrence/rules-titles'
import type { SeriesView } from '#domains/events/series/view'
import { paths } from '#lib/paths'
import { withLabel } from '#lib/text/wording'
import { formatMonthAndDay } from '#lib/time/date-format'
import { t, tIn } from '#lib/translation/t'

export function SeriesTable({ series }: { series: readonly SeriesView[] }): ReactNode {
  return (
    <Table
      caption={tIn('plural', 'Series')}
      columns={[
        { label: t('Series') },
        { label: t('Next event'), className: 'lg:w-64' },
        { label: t('Upcoming'), end: true, className: 'lg:w-28' },
      ]}
      rows={series.map((one) => ({
        key: one.id,
        cells: [
          <SeriesNameCell key="name" series={one} />,
          one.next ? (
            <OnPhone key="next" words={withLabel(t('Next event'), formatMonthAndDay(one.next, one.timeZone))}>
              <Timestamp at={one.next} zone={one.timeZone} />
            </OnPhone>
          ) : (
            noNextEventText(one)
          ),
          <OnPhone key="upcoming" words={null}>
            {one.upcoming}
          </OnPhone>,
        ],
      }))}
    />
  )
}

function noNextEventText({ activity }: SeriesView): string {
  if (activity === 'on-break') return t('Taking a break')

  return activity === 'quiet' ? t('Are you still meeting?') : t('No more dates')
}

function SeriesNameCell({ series }: { series: SeriesView }): ReactNode {
  return (
    <>
      <TextLink href={paths.organizeSeries(series.id)} className="title-link font-semibold wrap-anywhere">
        <bdi>{seriesName(series.title)}</bdi>
      </TextLink>
      <CellNote>{describePattern(series)}</CellNote>
    </>
  )
}

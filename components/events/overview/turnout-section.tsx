import type { ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { CellNote, OnPhone, Table } from '#components/ui/table.tsx'
import { MIN_RATINGS } from '#domains/board/view/ratings'
import type { Turnout } from '#domains/notes/feedback/turnout'
import { perLanguage } from '#lib/language'
import { formatRating, withLabel } from '#lib/text/wording'
import { formatShortMonthAndDay, formatTimestamp } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { EventName } from './event-table.tsx'

const barSegments = perLanguage(
  () =>
    [
      ['returning', t('returning')],
      ['first', t('first time')],
      ['unknown', t('not known')],
    ] as const,
)

const unknownCell = () => (
  <span className="text-muted">
    <span aria-hidden="true">–</span>
    <span className="sr-only">{t('not known')}</span>
  </span>
)

type Props = { events: readonly Turnout[]; page: number; children?: ReactNode }

/** One bar alone compares nothing. */
const minEventsInChart = 2

/** Attendance statistics of past events, without any names. `children` is the pager. */
export function TurnoutSection({ events, page, children }: Props): ReactNode {
  if (events.length === 0) return null

  const counted = events.filter(({ event }) => event.came !== null)
  const hasChart = counted.length >= minEventsInChart
  return (
    <section className="mt-6 sm:mt-10">
      {hasChart ? <TurnoutChart events={counted} /> : null}
      <details className={cx('fold fold-row', !hasChart && 'border-0')} open={page > 1}>
        <summary>{t('Past events in numbers')}</summary>
        <TurnoutTable events={events}>{children}</TurnoutTable>
      </details>
    </section>
  )
}

function TurnoutChart({ events }: Pick<Props, 'events'>): ReactNode {
  const most = Math.max(1, ...events.map(({ event }) => event.came ?? 0))

  return (
    <>
      <div className="mb-2 flex flex-wrap items-baseline justify-between gap-x-6 gap-y-1">
        <h2 className="text-lead">{t('Who comes back')}</h2>
        <p aria-hidden="true" className="fact flex gap-4 text-muted">
          {barSegments().map(([part, words]) => (
            <span key={part} className="flex items-center gap-1.5">
              <span className="turnout-part size-3" data-part={part} />
              {words}
            </span>
          ))}
        </p>
      </div>
      <ul className="turnout-chart">
        {events.map(({ event: { id, title, startsAt, timeZone, came }, people }) => (
          <li key={id}>
            <span className="min-w-0 wrap-anywhere">
              <bdi className="font-semibold">{title}</bdi>{' '}
              <span className="fact whitespace-nowrap text-muted">
                {formatShortMonthAndDay(new Date(startsAt), timeZone)}
              </span>
            </span>
            <span>{came ? <AttendanceBar came={came} people={people} most={most} /> : null}</span>
            <span className="fact text-end">
              {t('{count, plural, one {# came} other {# came}}', { count: came ?? 0 })}
            </span>
          </li>
        ))}
      </ul>
    </>
  )
}

function TurnoutTable({ events, children }: Omit<Props, 'page'>): ReactNode {
  return (
    <>
      <Table
        caption={t('Past events in numbers')}
        middle
        columns={[
          { label: t('Event') },
          ...[t('Had a seat'), t('Came'), t('First time'), t('Topics'), t('Rating')].map((label) => ({
            label,
            end: true,
          })),
        ]}
        rows={events.map(({ event, people, topics, rating }) => ({
          key: event.id,
          cells: [
            <EventName key="name" event={event}>
              <CellNote>{formatTimestamp(new Date(event.startsAt), event.timeZone, null)}</CellNote>
            </EventName>,
            <OnPhone key="seats" words={null}>
              {event.going || unknownCell()}
            </OnPhone>,
            <CameCell key="came" count={event.came} />,
            <OnPhone key="first" words={null}>
              {people?.first ?? unknownCell()}
            </OnPhone>,
            <OnPhone key="topics" words={null}>
              {topics ?? unknownCell()}
            </OnPhone>,
            <OnPhone key="rating" words={rating === null ? null : withLabel(t('Rating'), formatRating(rating))}>
              {rating === null ? unknownCell() : formatRating(rating)}
            </OnPhone>,
          ],
        }))}
      />
      {children}
      <h3 className="eyebrow mt-4 mb-1">{t('How we count')}</h3>
      <ul className="grid max-w-[46rem] list-disc gap-1 ps-5 text-fine text-muted">
        <li>
          {t(
            '“Came” counts people who were checked in, used their link to the call, were on the board during the event, or voted on paper. We never match names, so it can be a little off. A number in the published notes replaces it.',
          )}
        </li>
        <li>{t('“First time” means that this site has no record of an earlier visit.')}</li>
        <li>
          {t(
            'We can’t tell for plus-ones, people who only gave a name, or guests who only had a seat at events without check-ins. The first event with a count has no such number if others came before it.',
          )}
        </li>
        <li>{t('People who deleted their account still count only if they took part on the board.')}</li>
        <li>{t('A rating shows once {count} people have given one.', { count: MIN_RATINGS })}</li>
      </ul>
    </>
  )
}

function CameCell({ count }: { count: number | null }): ReactNode {
  if (count === null)
    return (
      <OnPhone words={null}>
        <span className="fact whitespace-nowrap text-muted">{t('not counted')}</span>
      </OnPhone>
    )
  return <OnPhone words={t('{count, plural, one {# came} other {# came}}', { count })}>{count}</OnPhone>
}

function AttendanceBar({ came, people, most }: { came: number; people: Turnout['people']; most: number }): ReactNode {
  const { returning = 0, first = 0 } = people ?? {}
  const counts = { returning, first, unknown: came - returning - first }
  const shown = barSegments().filter(([part]) => counts[part] > 0)
  const countTexts = {
    returning: t('{count, plural, one {# returning} other {# returning}}', { count: returning }),
    first: t('{count} first time', { count: first }),
    unknown: t('{count} not known', { count: counts.unknown }),
  }
  const label = shown.map(([part]) => countTexts[part]).join(', ')
  return (
    <span
      role="img"
      aria-label={label}
      title={label}
      className="turnout-bar"
      style={{ width: `${(100 * came) / most}%` }}
    >
      {shown.map(([part]) => (
        <span key={part} className="turnout-part" data-part={part} style={{ flex: counts[part] }} />
      ))}
    </span>
  )
}

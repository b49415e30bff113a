import type { ReactNode } from 'react'
import type { DetailRow } from '#components/ui/labeled-details-list.tsx'
import { averageRatingOf, MIN_RATINGS, type Ratings } from '#domains/board/view/ratings'
import { seatModes } from '#domains/events/schema'
import type { EventView } from '#domains/events/view'
import { formatRating } from '#lib/text/wording'
import { t, tIn } from '#lib/translation/t'

export type Figure = [label: string, value: ReactNode]

/** The card has the first figures. Only the event's Overview has the others, among its details. */
const figuresOnCard = 3

const mutedText = (words: string) => <span className="font-normal font-text text-body text-muted">{words}</span>

const seatsTakenValue = ({ going, capacity }: { going: number; capacity: number | null }) => (
  <>
    {going}
    {capacity === null ? null : mutedText(` ${t('of {capacity}', { capacity })}`)}
  </>
)

type Counts = {
  event: Pick<EventView, 'going' | 'capacity' | 'waiting' | 'pools' | 'came'>
  past: boolean
  /** Null if the viewer may not see these numbers. */
  invitees: { invited: number; declined: number; unanswered: number } | null
  topics: number
  /** How many topics of earlier events wait for someone to bring them up. */
  leftOver?: number
  ratings: Ratings | null
}

/** An event's figures, the most important first. */
export function figuresOf({ event, past, invitees, topics, leftOver = 0, ratings }: Counts): Figure[] {
  const { going, pools, came } = event
  const seats: Figure[] = pools
    ? seatModes.map((mode) => [
        mode === 'online' ? t('going online') : t('going in person'),
        seatsTakenValue(pools[mode]),
      ])
    : [[t('going'), seatsTakenValue(event)]]

  // Each kind of seat also counts those who wait for it with a seat of the other kind.
  const kinds = pools ? Object.values(pools) : [event]
  const waiting = kinds.reduce((sum, kind) => sum + kind.waiting, 0)

  const ofPast: Figure[] = [
    [t('had a seat'), going],
    [t('came'), came ?? mutedText(t('not counted'))],
    ratingStatisticOf(ratings),
  ]
  const ofUpcoming: Figure[] = [
    ...seats,
    ...unlessZero(t('waitlist'), waiting),
    ...unlessZero(t('{count, plural, one {topic} other {topics}}', { count: topics }), topics),
    ...unlessZero(t('no answer'), invitees?.unanswered),
    ...unlessZero(t('can’t make it'), invitees?.declined),
  ]

  return [
    ...(past ? ofPast : ofUpcoming),
    ...unlessZero(t('invited'), invitees?.invited),
    ...unlessZero(t('{count, plural, one {topic left over} other {topics left over}}', { count: leftOver }), leftOver),
  ]
}

export function EventStatistics({ figures }: { figures: readonly Figure[] }): ReactNode {
  return (
    <dl className="flex gap-x-6 sm:gap-x-8">
      {figures.slice(0, figuresOnCard).map(([label, value]) => (
        <div key={label} className="flex flex-col-reverse justify-end">
          <dt className="fact text-muted">{label}</dt>
          <dd className="heading h-9 text-title whitespace-nowrap">{value}</dd>
        </div>
      ))}
    </dl>
  )
}

/** The figures that the card has no room for, as a row of details. */
export function furtherFigureRows(figures: readonly Figure[]): DetailRow[] {
  const further = figures.slice(figuresOnCard).map(([label, value]) => (
    <li key={label}>
      <b>{value}</b> {label}
    </li>
  ))
  if (further.length === 0) return []

  return [{ label: t('More numbers'), value: <ul className="flex flex-wrap gap-x-4">{further}</ul> }]
}

function unlessZero(label: string, count = 0): Figure[] {
  return count > 0 ? [[label, count]] : []
}

function ratingStatisticOf(ratings: Ratings | null): Figure {
  if (!ratings) return [t('rating'), mutedText(t('none yet'))]
  const average = averageRatingOf(ratings)
  const { count } = ratings
  return average === null
    ? [
        t('{count, plural, one {# rating} other {# ratings}} so far', { count }),
        mutedText(tIn('ratings', 'needs {count}', { count: MIN_RATINGS })),
      ]
    : [t('from {count, plural, one {# rating} other {# ratings}}', { count }), formatRating(average)]
}

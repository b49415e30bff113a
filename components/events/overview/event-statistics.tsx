import type { ReactNode } from 'react'
import { averageRatingOf, MIN_RATINGS, type Ratings } from '#domains/board/view/ratings'
import { seatModes } from '#domains/events/schema'
import type { EventView } from '#domains/events/view'
import { formatRating } from '#lib/text/wording'
import { t, tIn } from '#lib/translation/t'

type Figure = [label: string, value: ReactNode]

const mutedText = (words: string) => <span className="font-normal font-text text-body text-muted">{words}</span>

const seatsTakenValue = ({ going, capacity }: { going: number; capacity: number | null }) => (
  <>
    {going}
    {capacity === null ? null : mutedText(` ${t('of {capacity}', { capacity })}`)}
  </>
)

type Props = {
  event: Pick<EventView, 'going' | 'capacity' | 'waiting' | 'pools' | 'came'>
  past: boolean
  /** Null if the viewer may not see these numbers. */
  invitees: { invited: number; declined: number; unanswered: number } | null
  topics: number
  /** How many topics of earlier events wait for someone to bring them up. */
  leftOver?: number
  ratings: Ratings | null
}

export function EventStatistics({ event, past, invitees, topics, leftOver = 0, ratings }: Props): ReactNode {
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
    ...unlessZero(t('can’t make it'), invitees?.declined),
    ...unlessZero(t('no answer'), invitees?.unanswered),
    ...unlessZero(t('waitlist'), waiting),
    ...unlessZero(t('{count, plural, one {topic} other {topics}}', { count: topics }), topics),
  ]
  const figures = [
    ...unlessZero(t('invited'), invitees?.invited),
    ...(past ? ofPast : ofUpcoming),
    ...unlessZero(t('{count, plural, one {topic left over} other {topics left over}}', { count: leftOver }), leftOver),
  ]
  return (
    <dl className="flex flex-wrap gap-x-6 gap-y-3">
      {figures.map(([label, value]) => (
        <div key={label} className="flex flex-col-reverse">
          <dt className="fact text-muted">{label}</dt>
          <dd className="heading h-9 text-title whitespace-nowrap">{value}</dd>
        </div>
      ))}
    </dl>
  )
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

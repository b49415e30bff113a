import type { ReactNode } from 'react'
import { averageRatingOf, MIN_RATINGS, type Ratings } from '#lib/board/view/ratings'
import { seatModes } from '#lib/events/schema'
import { type EventView, modeLabel } from '#lib/events/view'
import { formatCount } from '#lib/wording'

type Figure = [label: string, value: ReactNode]

const mutedText = (words: string) => <span className="font-normal font-text text-body text-muted">{words}</span>

const seatsTakenValue = ({ going, capacity }: { going: number; capacity: number | null }) => (
  <>
    {going}
    {capacity === null ? null : mutedText(` of ${capacity}`)}
  </>
)

type Props = {
  event: Pick<EventView, 'going' | 'capacity' | 'waiting' | 'pools' | 'came'>
  past: boolean
  /** How many subscribers got the invitation email. Null if the viewer may not see that number. */
  invited: number | null
  topics: number
  ratings: Ratings | null
}

export function EventStatistics({ event, past, invited, topics, ratings }: Props): ReactNode {
  const { going, waiting, pools, came } = event
  const seats: Figure[] = pools
    ? seatModes.map((mode) => [`going ${modeLabel(mode)}`, seatsTakenValue(pools[mode])])
    : [['going', seatsTakenValue(event)]]
  const figures: Figure[] = past
    ? [['had a seat', going], ['came', came ?? mutedText('not counted')], ratingStatisticOf(ratings)]
    : [...seats, ['waitlist', waiting], [topics === 1 ? 'topic' : 'topics', topics]]
  if (invited !== null) figures.unshift(['invited', invited])
  return (
    <dl className="flex flex-wrap gap-x-5 gap-y-3 max-sm:justify-between sm:gap-x-10">
      {figures.map(([label, value]) => (
        <div key={label} className="flex flex-col-reverse">
          <dt className="fact text-muted">{label}</dt>
          <dd className="heading h-9 text-title whitespace-nowrap">{value}</dd>
        </div>
      ))}
    </dl>
  )
}

function ratingStatisticOf(ratings: Ratings | null): Figure {
  if (!ratings) return ['rating', mutedText('none yet')]
  const average = averageRatingOf(ratings)
  const given = formatCount(ratings.count, 'rating')
  return average === null
    ? [`${given} so far`, mutedText(`needs ${MIN_RATINGS}`)]
    : [`from ${given}`, average.toFixed(1)]
}

import type { Board } from '#domains/board/model/state'
import type { Ratings } from './schemas.ts'

export type { Ratings } from './schemas.ts'

/** Fewer ratings than this are not shown: with two, each person could work out the other's. */
export const MIN_RATINGS = 3

export function viewRatings({ participants }: Pick<Board, 'participants'>): Ratings {
  const values = [0, 0, 0, 0, 0]
  for (const { rating } of participants.values())
    if (rating !== null) values[rating - 1] = (values[rating - 1] ?? 0) + 1
  return ratingsFromCounts(values)
}

/** Builds the ratings from how often each value from 1 to 5 was given. `values` is null if too few people rated. */
export function ratingsFromCounts(values: number[]): Ratings {
  const count = values.reduce((sum, often) => sum + often, 0)
  return { count, values: count < MIN_RATINGS ? null : values }
}

export function averageRatingOf({ count, values }: Ratings): number | null {
  if (!values || count === 0) return null
  return values.reduce((sum, often, at) => sum + often * (at + 1), 0) / count
}

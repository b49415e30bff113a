import { averageRatingOf, MIN_RATINGS, type Ratings } from '#lib/board/view/ratings'
import { formatCount } from '#lib/wording'

/** A summary such as "Rated 4.1 out of 5 by 7 people". With too few ratings it gives only their number. */
export function ratingText(ratings: Ratings): string {
  const { count } = ratings
  const average = averageRatingOf(ratings)
  if (count === 0) return ''
  if (average !== null) return `Rated ${average.toFixed(1)} out of 5 by ${formatCount(count, 'person', 'people')}`
  return `${formatCount(count, 'rating')} so far. The average needs ${MIN_RATINGS} ratings.`
}

import { countSeatedPlusOnes } from '#components/events/guests/guest-counts.ts'
import { averageRatingOf, MIN_RATINGS, type Ratings } from '#domains/board/view/ratings'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { seatModes } from '#domains/events/schema'
import { seatsTakenLabel } from '#domains/events/seats-and-waitlist/view'
import { type EventView, modeNames } from '#domains/events/view'
import { formatNumber, formatRating, withLabel } from '#lib/text/wording'
import { t, tIn } from '#lib/translation/t'

type Counts = {
  event: Pick<EventView, 'going' | 'capacity' | 'waiting' | 'pools' | 'came'>
  parties: ManagedEvent['parties']
  past: boolean
  /** Null if the viewer may not see these numbers. */
  invitees: { invited: number; declined: number; unanswered: number } | null
  ratings: Ratings | null
  /** The names of the last few guests who got a seat. */
  names: readonly string[]
  unconfirmed: number
}

/** The numbers of an event's guests in words, such as “12 going”. `seats` is never empty. */
export type GuestFigures = { seats: string[]; others: string[]; names: readonly string[] }

export function guestFiguresOf(counts: Counts): GuestFigures {
  const { event, past, invitees, ratings, names } = counts
  const invited = unlessZero(invitees?.invited, (count) =>
    t('{count, plural, one {# invited} other {# invited}}', { count }),
  )
  if (!past) return { names, seats: seatTexts(event), others: [...upcomingTexts(counts), ...invited] }

  return {
    names,
    seats: [t('{count, plural, one {# had a seat} other {# had a seat}}', { count: event.going })],
    others: [cameText(event.came), ...ratingTexts(ratings), ...invited],
  }
}

function upcomingTexts({ event, parties, invitees, unconfirmed }: Counts): string[] {
  // Each kind of seat also counts those who wait for it with a seat of the other kind.
  const kinds = event.pools ? Object.values(event.pools) : [event]
  const waiting = kinds.reduce((sum, kind) => sum + kind.waiting, 0)

  return [
    ...unlessZero(countSeatedPlusOnes(parties), (count) =>
      t('Including {count, plural, one {# plus-one} other {# plus-ones}}', { count }),
    ),
    ...unlessZero(waiting, (count) => withLabel(t('Waitlist'), formatNumber(count))),
    ...unlessZero(unconfirmed, (count) => withLabel(t('Not confirmed yet'), formatNumber(count))),
    ...unlessZero(invitees?.unanswered, (count) => withLabel(t('No answer'), formatNumber(count))),
    ...unlessZero(invitees?.declined, (count) => withLabel(t('Can’t make it'), formatNumber(count))),
  ]
}

function seatTexts({ pools, ...event }: Counts['event']): string[] {
  if (!pools) return [seatsTakenLabel(event)]

  return seatModes.map((mode) => withLabel(modeNames()[mode], seatsTakenLabel(pools[mode])))
}

function cameText(count: number | null): string {
  return count === null
    ? withLabel(t('Came'), t('not counted'))
    : t('{count, plural, one {# came} other {# came}}', { count })
}

function ratingTexts(ratings: Ratings | null): string[] {
  if (!ratings) return []

  const { count } = ratings
  const average = averageRatingOf(ratings)
  if (average !== null)
    return [`${formatRating(average)} ${t('from {count, plural, one {# rating} other {# ratings}}', { count })}`]

  const soFar = t('{count, plural, one {# rating} other {# ratings}} so far', { count })
  return [`${soFar} (${tIn('ratings', 'needs {count}', { count: MIN_RATINGS })})`]
}

function unlessZero(count: number | undefined, write: (count: number) => string): string[] {
  return count ? [write(count)] : []
}

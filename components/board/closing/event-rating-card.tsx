'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { ratingText } from '#components/board/live/rating-text.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { Card } from '#components/ui/card.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { RATING_PERIOD_MS } from '#lib/board/rules/after-meeting'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

const ratingValues = [1, 2, 3, 4, 5]
const endLabels = perLanguage((): Readonly<Record<number, string>> => ({ 1: t('Not really'), 5: t('Definitely') }))

/** Asks participants to rate the event for seven days after the board closes. With enough ratings, shows the result. */
export function EventRatingCard(): ReactNode {
  const { pageTime } = useBoardLive()
  const asked = useBoard(
    ({ view, me, joined, viewer }) =>
      (joined || viewer.checkedIn === true) &&
      me?.removed === false &&
      view.closedAt !== null &&
      pageTime - view.closedAt <= RATING_PERIOD_MS,
  )
  const cancelled = useBoard((state) => state.view.cancelled)
  const ratings = useBoard((state) => state.view.ratings)
  const ratedElsewhere = useBoard(({ me }) => me?.ratedElsewhere && me.rating === null)
  const hasNotes = useBoard(({ meeting }) => meeting?.hasNotes)
  const summary = ratingText(ratings)
  if (cancelled || (!asked && !summary)) return null
  return (
    <Card as="section" size="roomy" aria-labelledby="rate-title" className="rate">
      <h2 id="rate-title" className="text-title">
        {asked ? t('Was the hour worth your time?') : t('How people rated the hour')}
      </h2>
      {asked && ratedElsewhere ? <p>{t('Your rating is saved.')}</p> : null}
      {asked ? <RatingScale values={ratings.values} /> : null}
      {summary || asked ? (
        <p className="fact text-muted">{summary || t('We don’t show who gave which rating.')}</p>
      ) : null}
      {summary && hasNotes ? (
        <p className="fact text-muted">{t('Ratings from the thank-you email aren’t counted here.')}</p>
      ) : null}
      <RefusalMessage place="rate" />
    </Card>
  )
}

function RatingScale({ values: counts }: { values: readonly number[] | null }): ReactNode {
  const { run } = useBoardLive()
  const mine = useBoard((state) => state.me?.rating ?? null)
  return (
    <fieldset className="rate-row needs-script" aria-labelledby="rate-title">
      {ratingValues.map((value) => (
        <label key={value} className="rate-value">
          <input
            type="radio"
            name="rating"
            value={value}
            checked={mine === value}
            onChange={() => void run({ type: 'rate', value }, 'rate')}
          />
          <span className="rate-number" aria-hidden="true">
            {value}
          </span>
          <span className="sr-only">{t('{rating} of 5', { rating: value })}</span>
          {endLabels()[value] ? <span className="sr-only">, {endLabels()[value]}</span> : null}
          {counts ? (
            <span className="fact text-muted">
              {tRich('{count, plural, one {#<unseen> rating</unseen>} other {#<unseen> ratings</unseen>}}', {
                count: counts[value - 1] ?? 0,
                unseen: <span className="sr-only" />,
              })}
            </span>
          ) : null}
        </label>
      ))}
      <p className="rate-ends" aria-hidden="true">
        <span>{endLabels()[1]}</span>
        <span>{endLabels()[5]}</span>
      </p>
    </fieldset>
  )
}

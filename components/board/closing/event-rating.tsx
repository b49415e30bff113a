'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { RATING_PERIOD_MS } from '#domains/board/rules/after-meeting'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { isAskedAboutMeeting } from './closed-board.ts'
import { ratingText } from './rating-text.ts'

const ratingValues = [1, 2, 3, 4, 5]
const endLabels = perLanguage((): Readonly<Record<number, string>> => ({ 1: t('Not really'), 5: t('Definitely') }))

/** Those who took part can rate the event for seven days after the board closes. */
export function useMayRate(): boolean {
  const { pageTime } = useBoardLive()
  const isInTime = useBoard(
    ({ view }) => !view.cancelled && view.closedAt !== null && pageTime - view.closedAt <= RATING_PERIOD_MS,
  )
  return useBoard(isAskedAboutMeeting) && isInTime
}

export function RatingScale(): ReactNode {
  const { run } = useBoardLive()
  const mine = useBoard(({ me }) => me?.rating)
  if (!useMayRate()) return null

  return (
    <fieldset className="rate needs-script" aria-labelledby="rate-title">
      <p id="rate-title">{t('Was the hour worth your time?')}</p>
      <div className="rate-row">
        <span aria-hidden="true" className="rate-end">
          {endLabels()[1]}
        </span>
        {ratingValues.map((value) => (
          <label key={value} className="rate-value">
            <input
              type="radio"
              name="rating"
              value={value}
              checked={mine === value}
              onChange={() => void run({ type: 'rate', value }, boardPlace)}
            />
            <span className="rate-number" aria-hidden="true">
              {value}
            </span>
            <span className="sr-only">{t('{rating} of 5', { rating: value })}</span>
            {endLabels()[value] ? <span className="sr-only">, {endLabels()[value]}</span> : null}
          </label>
        ))}
        <span aria-hidden="true" className="rate-end">
          {endLabels()[5]}
        </span>
      </div>
    </fieldset>
  )
}

/** How many have rated the event and, with enough ratings, how. */
export function RatingResult(): ReactNode {
  const mayRate = useMayRate()
  const ratings = useBoard(({ view }) => view.ratings)
  const cancelled = useBoard(({ view }) => view.cancelled)
  const hasRated = useBoard(({ me }) => Boolean(me?.ratedElsewhere || me?.rating))
  const isSaving = useIsCommandPending(boardPlace, ({ type }) => type === 'rate')
  const { hasNotes } = useBoardEvent()
  const summary = ratingText(ratings)
  if (cancelled || (!mayRate && !summary)) return null

  return (
    <section aria-label={t('How people rated the hour')} className="fact grid gap-1 text-muted">
      {mayRate && hasRated && !isSaving ? <p>{t('Your rating is saved.')}</p> : null}
      <p>{summary || t('We don’t show who gave which rating.')}</p>
      {mayRate && ratings.values ? <RatingBars counts={ratings.values} /> : null}
      {summary && hasNotes ? <p>{t('Ratings from the thank-you email aren’t counted here.')}</p> : null}
    </section>
  )
}

function RatingBars({ counts }: { counts: readonly number[] }): ReactNode {
  const most = Math.max(1, ...counts)
  return (
    <ul className="rating-bars">
      {counts.map((count, at) => (
        <li key={ratingValues[at]}>
          <i style={{ height: `${Math.round((100 * count) / most)}%` }} />
          <span aria-hidden="true">{at + 1}</span>
          <span className="sr-only">
            {t('{rating} of 5', { rating: at + 1 })} {t('{count, plural, one {# rating} other {# ratings}}', { count })}
          </span>
        </li>
      ))}
    </ul>
  )
}

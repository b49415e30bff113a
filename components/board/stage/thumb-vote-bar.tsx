'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { thumbChoices } from '#components/board/live/labels-and-formatting.ts'
import { mayGiveThumb } from '#components/board/live/thumb-vote-state.ts'
import { thumbVotePrompt, thumbVoteResultText } from '#components/board/live/thumb-vote-texts.ts'
import { t } from '#lib/translation/t'
import { useSecondsLeft, useSecondsUntil } from './use-countdown.ts'

/** The thumb vote buttons, fixed to the bottom of a phone's screen. Wider screens show them with the current topic. */
export function ThumbVoteBar(): ReactNode {
  const { run } = useBoardLive()
  const current = useBoard(({ view }) => view.current)
  const round = useBoard(({ view }) => (view.round?.id === view.current?.roundId ? view.round : null))
  const own = useBoard((state) => state.me?.thumb ?? null)
  const result = useBoard(({ view }) => (round && !round.open ? thumbVoteResultText(round, view) : null))
  const question = useBoard(({ view }) => thumbVotePrompt(view))
  const over = useSecondsLeft(current?.timebox ?? noTimebox) === 0
  const closesIn = useSecondsUntil(round?.open ? round.endsAt : null)
  const votesOnScreen = useBoard((state) => mayGiveThumb(state) && !state.view.settings.realThumbs)
  if (!current || !round || !over || !votesOnScreen) return null
  const timeboxId = current.timebox.id
  return (
    <div className="thumb-bar">
      <p id="thumb-bar-title">
        <strong>{result ?? t('Another sip?')}</strong>
        {round.open ? <span className="fact">{question}</span> : null}
        {closesIn > 0 ? <span className="fact thumb-seconds">{t('{seconds} sec', { seconds: closesIn })}</span> : null}
      </p>
      {round.open ? (
        <fieldset aria-labelledby="thumb-bar-title">
          {thumbChoices().map(({ value, sign, word, accessibleLabel }) => (
            <button
              key={value}
              type="button"
              className="thumb"
              data-key={`thumb-${value}`}
              aria-pressed={own === value}
              aria-label={accessibleLabel}
              onClick={() => void run({ type: 'thumb', timeboxId, value }, 'thumbs')}
            >
              <span aria-hidden="true">{sign}</span>
              {word}
            </button>
          ))}
        </fieldset>
      ) : null}
    </div>
  )
}

const noTimebox = { endsAt: null, leftMs: 1 }

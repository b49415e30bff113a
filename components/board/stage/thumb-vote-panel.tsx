'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { thumbChoices } from '#components/board/live/labels-and-formatting.ts'
import { mayRunDiscussion } from '#components/board/live/may-run-discussion.ts'
import { hasNoTableYet } from '#components/board/live/thumb-vote-state.ts'
import {
  thumbVotePrompt,
  thumbVoteResultText,
  thumbVoteRuleText,
  thumbVoteTurnoutText,
} from '#components/board/live/thumb-vote-texts.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import type { Id } from '#lib/board/model/state'
import type { RoundView, Tally } from '#lib/board/view/view'
import { t } from '#lib/translation/t'
import { useSecondsUntil } from './use-countdown.ts'

export function ThumbVotePanel({ timeboxId }: { timeboxId: Id }): ReactNode {
  const { run } = useBoardLive()
  const round = useBoard(({ view }) => (view.round?.id === view.current?.roundId ? view.round : null))
  const own = useBoard((state) => state.me?.thumb ?? null)
  const runs = useBoard(mayRunDiscussion)
  const question = useBoard((state) => thumbVotePrompt(state.view))
  const rule = useBoard((state) => thumbVoteRuleText(state.view))
  const result = useBoard(({ view }) => (round && !round.open ? thumbVoteResultText(round, view) : null))
  const realThumbs = useBoard(({ view }) => view.settings.realThumbs)
  const lacksTable = useBoard(hasNoTableYet)
  const open = round?.open === true
  const counts = open ? null : (round?.tally ?? null)
  const heading = (
    <h3 id="thumbs-title" className="thumbs-title">
      {result ?? t('Another sip?')}
    </h3>
  )
  if (realThumbs)
    return (
      <div className="thumbs">
        {heading}
        <p>{t('Show your thumb: up for more time, down to move on.')}</p>
      </div>
    )
  return (
    <div className="thumbs">
      {heading}
      <p className="fact text-muted">
        {round && !open ? (
          thumbVoteTurnoutText(round)
        ) : (
          <>
            <span className="thumbs-question">{question}</span> {rule}
          </>
        )}
      </p>
      {open && lacksTable ? <p>{t('Choose your table to vote.')}</p> : null}
      <fieldset
        className={open ? 'thumbs-row open needs-script' : 'thumbs-row needs-script'}
        aria-labelledby="thumbs-title"
        hidden={lacksTable && !counts}
      >
        {thumbChoices().map(({ value, sign, word, accessibleLabel }) => (
          <button
            key={value}
            type="button"
            className={counts ? `thumb counted thumb-${value}` : 'thumb'}
            data-key={`thumb-${value}`}
            aria-pressed={own === value}
            aria-label={counts ? `${accessibleLabel}: ${counts[value]}` : accessibleLabel}
            aria-disabled={open ? undefined : true}
            onClick={() => void run({ type: 'thumb', timeboxId, value }, 'thumbs')}
          >
            <span aria-hidden="true">
              {sign}
              {counts ? ` ${counts[value]}` : null}
            </span>
            {word}
          </button>
        ))}
      </fieldset>
      <p className="fact text-muted">{round ? <ThumbVoteStatus round={round} runs={runs} /> : t('One moment…')}</p>
      {open && round.tally ? <TallyRow tally={round.tally} /> : null}
      <RefusalMessage place="thumbs" />
    </div>
  )
}

/** Shows how long the thumb vote stays open or, once it is closed, when its result takes effect. */
function ThumbVoteStatus({ round, runs }: { round: RoundView; runs: boolean }): ReactNode {
  const closesIn = useSecondsUntil(round.open ? round.endsAt : null)
  const actsIn = useSecondsUntil(round.actsAt)
  const isSplit = useBoard(({ view }) => view.tables !== undefined)
  if (round.open) {
    const closes =
      closesIn > 0
        ? t('closes in {seconds, plural, one {# second} other {# seconds}}', { seconds: closesIn })
        : t('counting votes')
    return (
      <>
        {thumbVoteTurnoutText(round)}
        <span className="thumbs-countdown">{round.endsAt === null ? '' : ` · ${closes}`}</span>
      </>
    )
  }
  if (actsIn > 0) return countdownText(actsIn, runs, isSplit)
  return round.actsAt === null ? (runs ? t('It’s your call.') : '') : t('One moment…')
}

export function LastThumbVoteResult({ round }: { round: RoundView }): ReactNode {
  if (round.open || !round.tally || round.thumbs === 0) return null
  return (
    <div className="round-result">
      <span className="fact text-muted">{t('Last thumb vote')}</span>
      <TallyRow tally={round.tally} />
    </div>
  )
}

function TallyRow({ tally }: { tally: Tally }): ReactNode {
  return (
    <ul className="tally fact">
      {thumbChoices().map(({ value, sign, tallyWord }) => (
        <li key={value} className={`tally-${value}`}>
          <span aria-hidden="true">{sign}</span> {tally[value]} <span className="text-muted">{tallyWord}</span>
        </li>
      ))}
    </ul>
  )
}

function countdownText(seconds: number, runs: boolean, isSplit: boolean): string {
  if (runs)
    return t('Happens in {seconds, plural, one {# second} other {# seconds}}, unless you decide otherwise', { seconds })
  return isSplit
    ? t('Happens in {seconds, plural, one {# second} other {# seconds}}, unless the table decides otherwise', {
        seconds,
      })
    : t('Happens in {seconds, plural, one {# second} other {# seconds}}, unless the moderator decides otherwise', {
        seconds,
      })
}

'use client'

import { ThumbsUp } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { spokenDurationText, thumbChoices } from '#components/board/live/labels-and-formatting.ts'
import {
  thumbVotePrompt,
  thumbVoteResultText,
  thumbVoteRuleText,
  thumbVoteTurnoutText,
} from '#components/board/live/thumb-vote-texts.ts'
import { useSecondsUntil } from '#components/board/stage/use-countdown.ts'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import { TimerCup } from '#components/ui/timer-cup.tsx'
import type { RoundView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { AutoFitPages } from './auto-fit-pages.tsx'
import { useIsOnline } from './how-to-join.tsx'
import { RaisedHands } from './raised-hands.tsx'

export function ThumbVote({ round, title }: { round: RoundView; title: string }): ReactNode {
  const realThumbs = useBoard(({ view }) => view.settings.realThumbs)
  const result = useBoard(({ view }) => (round.open || realThumbs ? null : thumbVoteResultText(round, view)))
  const prompt = useBoard(({ view }) => thumbVotePrompt(view))
  const rule = useBoard(({ view }) => thumbVoteRuleText(view))
  const hands = useBoard(({ view }) => view.counts.hands)
  const promptWithRule = result ? null : `${prompt} ${rule}`
  const won = round.actsAt === null ? null : round.outcome === 'continue' ? 'up' : 'down'
  return (
    <section className="wall-vote">
      <div className="wall-vote-head">
        <AutoFitPages className="wall-vote-topic">
          <p dir={directionOf(title)}>{title}</p>
        </AutoFitPages>
        <RaisedHands count={hands} />
      </div>
      <h2 className={cx('heading-tight wall-question', result && won === null && 'long')}>
        {result ?? t('Another sip?')}
      </h2>
      <p className="wall-word">{realThumbs ? prompt : promptWithRule}</p>
      <ul className={cx('wall-thumbs', result && 'counted')}>
        {thumbChoices().map(({ value, word }) => (
          <li key={value} className={cx('heading', `wall-thumb-${value}`, value === won && 'won')}>
            <span>
              <Icon of={ThumbsUp} />
              {result ? round.tally?.[value] : null}
            </span>
            {word}
          </li>
        ))}
      </ul>
      {realThumbs ? (
        <div className="wall-vote-foot">
          <p className="heading">{t('Show your thumb')}</p>
        </div>
      ) : round.open ? (
        <ThumbVoteCountdown round={round} />
      ) : (
        <ClosedVoteFooter round={round} />
      )}
    </section>
  )
}

/** The time left for the thumb vote, with one dot per person, which is filled once they have voted. */
function ThumbVoteCountdown({ round }: { round: RoundView }): ReactNode {
  const length = useBoard(({ view }) => view.settings.romanVoteSeconds)
  const seconds = useSecondsUntil(round.endsAt)
  const online = useIsOnline()
  const timed = round.endsAt !== null
  return (
    <div className="wall-vote-foot">
      <TimerCup
        fraction={timed ? seconds / Math.max(length, seconds, 1) : 1}
        label={timed ? String(seconds) : '∞'}
        text={
          !timed
            ? t('No time limit.')
            : seconds > 0
              ? t('{duration} left to vote.', { duration: spokenDurationText(seconds * 1000) })
              : t('Time’s up.')
        }
        total={Math.max(round.headCount, round.thumbs)}
        filled={round.thumbs}
      />
      <div>
        <p className="heading">{online ? t('Vote on the board') : t('Vote on your phone')}</p>
        <p>{thumbVoteTurnoutText(round)}</p>
        {timed ? null : <p className="text-muted">{t('No time limit. The moderator decides.')}</p>}
      </div>
    </div>
  )
}

function ClosedVoteFooter({ round }: { round: RoundView }): ReactNode {
  const actsIn = useSecondsUntil(round.actsAt)
  return (
    <div className="wall-vote-foot">
      <div className="text-center">
        <p className="heading">{thumbVoteTurnoutText(round)}</p>
        {round.actsAt === null ? null : (
          <p>
            {actsIn > 0
              ? t('Happens in {seconds, plural, one {# second} other {# seconds}}', { seconds: actsIn })
              : t('One moment…')}
          </p>
        )}
      </div>
    </div>
  )
}

'use client'

import { Check, Minus, Plus } from 'lucide'
import { type MouseEvent, type ReactNode, useId, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { mergeOfferOf } from '#components/board/seat/merge-offer.ts'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import { isSecondClick } from '#components/ui/second-click.ts'
import { refusalMessages } from '#domains/board/model/refusals'
import type { Id } from '#domains/board/model/state'
import { t, tIn } from '#lib/translation/t'
import { castVote, ownVoteCount, takeVoteBack } from './use-voting.ts'

/** The reason why the viewer can't vote for a topic, in the server's wording. Empty if they can. */
function cannotVoteReason(state: BoardState, topicId: Id): string {
  const { view, me } = state
  // The server's wording names a button that “That's me” replaces.
  if (me?.votesMoved && mergeOfferOf(state)) return t('Your votes moved to your RSVP.')
  if (me?.votesMoved) return refusalMessages()['votes-moved'][1]
  if (!view.settings.selfVotes && me?.topics.includes(topicId)) return refusalMessages()['own-topic'][1]
  return me?.votesLeft === 0 ? refusalMessages()['no-votes-left'][1] : ''
}

type Props = { topicId: Id; title: string }

/** “+ Vote” and “✓ Voted”, or “− 2 +” if several votes per topic are allowed. All are equally wide. */
export function VoteButton({ topicId, title }: Props): ReactNode {
  const live = useBoardLive()
  const mode = useBoard(({ view, rests }) => view.voting && !rests && (view.settings.stacking ? 'several' : 'one'))
  const own = useBoard((state) => ownVoteCount(state, topicId))
  // A parked topic keeps its votes, but takes no more. Those on a hidden one are free, so there is nothing to take back.
  const isParked = useBoard(({ index }) => index.topics.get(topicId)?.status === 'parked')
  const isHidden = useBoard(({ index }) => index.topics.get(topicId)?.hidden)
  const hint = useBoard((state) => cannotVoteReason(state, topicId))
  const button = useRef<HTMLButtonElement>(null)
  const hintId = useId()
  if (!mode || isHidden || (isParked && own === 0)) return null

  const isStepper = mode === 'several' && own > 0 && !isParked
  const takesBack = own > 0 && !isStepper
  const isRefused = !takesBack && hint !== ''

  function press(event: MouseEvent): void {
    // A double click must not undo itself, here and on the minus.
    if (isSecondClick(event) && !isStepper) return

    if (takesBack) takeVoteBack(live, topicId)
    else void castVote(live, topicId)
  }

  function takeOneBack(event: MouseEvent): void {
    if (isSecondClick(event) && own === 1) return

    // The minus disappears with the last vote, so move the focus to the Vote button.
    if (own === 1) button.current?.focus()
    takeVoteBack(live, topicId)
  }

  return (
    <span
      className={cx('vote-box needs-script', own > 0 && 'voted', isStepper && 'stepper')}
      data-vote={tIn('verb', 'Vote')}
      data-voted={t('Voted')}
    >
      {isStepper ? (
        <button type="button" className="vote-less" aria-label={takeBackLabel(own, title)} onClick={takeOneBack}>
          <Icon of={Minus} />
        </button>
      ) : null}
      <button
        ref={button}
        type="button"
        className="vote"
        data-key={takesBack ? 'unvote' : 'vote'}
        aria-label={takesBack ? `${t('Voted.')} ${takeBackLabel(own, title)}` : voteLabel(own, title)}
        aria-disabled={isRefused || undefined}
        aria-describedby={isRefused ? hintId : undefined}
        onClick={press}
      >
        <Icon of={takesBack ? Check : Plus} />
        {isStepper ? own : voteWord(takesBack)}
      </button>
      {isRefused ? (
        <span id={hintId} hidden>
          {hint}
        </span>
      ) : null}
    </span>
  )
}

function voteWord(hasVoted: boolean): string {
  return hasVoted ? t('Voted') : tIn('verb', 'Vote')
}

function voteLabel(own: number, title: string): string {
  return own > 0 ? t('Vote again for {title}', { title }) : t('Vote for {title}', { title })
}

function takeBackLabel(own: number, title: string): string {
  return own === 1
    ? t('Take back your vote for {title}', { title })
    : t('Take back one of your {count} votes for {title}', { count: own, title })
}

'use client'

import { type ReactNode, useId, useRef } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { topicPlace } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { isSecondClick, useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { BusyDots } from '#components/ui/busy-dots.tsx'
import { Button } from '#components/ui/button.tsx'
import { refusalMessages } from '#lib/board/model/refusals'
import type { BoardCommand } from '#lib/board/model/schema'
import type { Id } from '#lib/board/model/state'
import { t, tIn } from '#lib/translation/t'
import { useVoting } from './use-voting.ts'

export function ownVoteCount({ me }: BoardState, topicId: Id): number {
  return me?.votes.filter((id) => id === topicId).length ?? 0
}

/** The reason why the viewer can't vote for a topic, in the server's wording. Empty if they can. */
function cannotVoteReason({ view, me }: BoardState, topicId: Id): string {
  if (!view.settings.selfVotes && me?.topics.includes(topicId)) return refusalMessages()['own-topic'][1]
  return me?.votesLeft === 0 ? refusalMessages()['no-votes-left'][1] : ''
}

const isVote = ({ type }: BoardCommand): boolean => type === 'vote' || type === 'unvote'

type Props = {
  topicId: Id
  title: string
  /** True for a hidden or parked topic, which keeps its votes but accepts no more. */
  hidden: boolean
}

/** A toggle, or separate Vote and Take back buttons if several votes per topic are allowed. */
export function VoteButton(props: Props): ReactNode {
  const voting = useBoard((state) => state.view.voting)
  const stacking = useBoard((state) => state.view.settings.stacking)
  const own = useBoard((state) => ownVoteCount(state, props.topicId))
  if (!voting) return null
  return stacking ? <MultiVoteButtons {...props} own={own} /> : <ToggleVoteButton {...props} own={own} />
}

function ToggleVoteButton({ topicId, title, hidden, own }: Props & { own: number }): ReactNode {
  const { vote, takeBack } = useVoting(topicId)
  const busy = useIsCommandPending(topicPlace(topicId), isVote)
  const hint = useBoard((state) => cannotVoteReason(state, topicId))
  const hintId = useId()
  if (hidden && own === 0) return null
  const refused = own === 0 && hint !== ''
  return (
    <>
      <Button
        size="small"
        variant="quiet"
        className={own > 0 ? 'vote voted needs-script' : 'vote needs-script'}
        data-key={own > 0 ? 'unvote' : 'vote'}
        aria-busy={busy}
        aria-label={own > 0 ? t('Take back your vote for {title}', { title }) : t('Vote for {title}', { title })}
        aria-disabled={refused || undefined}
        aria-describedby={refused ? hintId : undefined}
        onClick={(event) => {
          if (isSecondClick(event)) return
          if (own > 0) takeBack()
          else vote()
        }}
      >
        <i aria-hidden="true" />
        {own > 0 ? t('Take back') : tIn('verb', 'Vote')}
        <BusyDots on={busy} />
      </Button>
      {refused ? <ScreenReaderHint id={hintId} text={hint} /> : null}
    </>
  )
}

/** The separate Vote and Take back buttons, for boards that allow several votes on one topic. */
function MultiVoteButtons({ topicId, title, hidden, own }: Props & { own: number }): ReactNode {
  const { vote, takeBack } = useVoting(topicId)
  const busy = useIsCommandPending(topicPlace(topicId), isVote)
  const hint = useBoard((state) => cannotVoteReason(state, topicId))
  const hintId = useId()
  const first = useRef<HTMLButtonElement>(null)
  if (hidden && own === 0) return null
  const refused = hint !== ''
  return (
    <>
      {hidden ? null : (
        <Button
          ref={first}
          size="small"
          variant="quiet"
          className={own > 0 ? 'vote voted needs-script' : 'vote needs-script'}
          data-key="vote"
          aria-busy={busy}
          aria-label={own > 0 ? t('Vote again for {title}', { title }) : t('Vote for {title}', { title })}
          aria-disabled={refused || undefined}
          aria-describedby={refused ? hintId : undefined}
          onClick={vote}
        >
          <i aria-hidden="true" />
          {own > 0 ? t('Vote again') : tIn('verb', 'Vote')}
          <BusyDots on={busy} />
        </Button>
      )}
      {own > 0 ? (
        <Button
          size="small"
          variant="quiet"
          className="needs-script"
          data-key="unvote"
          aria-label={
            own === 1
              ? t('Take back your vote for {title}', { title })
              : t('Take back one of your {count} votes for {title}', { count: own, title })
          }
          onClick={({ currentTarget }) => {
            // This button disappears when the last vote is taken back, so move the focus to the Vote button.
            if (own === 1 && currentTarget === document.activeElement) first.current?.focus()
            takeBack()
          }}
        >
          {own === 1 ? t('Take back') : t('Take one back')}
        </Button>
      ) : null}
      {refused ? <ScreenReaderHint id={hintId} text={hint} /> : null}
    </>
  )
}

function ScreenReaderHint({ id, text }: { id: string; text: string }): ReactNode {
  return (
    <span id={id} className="sr-only">
      {text}
    </span>
  )
}

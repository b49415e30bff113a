'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { votesLeftText } from '#components/board/parts/labels-and-formatting.ts'
import { isOnBoard } from '#components/board/seat/people.ts'
import { Button } from '#components/ui/button.tsx'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { t } from '#lib/translation/t'
import { shownVotesLeftOf } from './possible-votes.ts'

/** The viewer's remaining votes, while voting is open. Votes for which there is no topic are left out. */
export function VotesLeft(): ReactNode {
  const isShown = useBoard((state) => state.view.voting && isOnBoard(state))
  const haveMoved = useBoard(({ me }) => me?.votesMoved)
  const cast = useBoard(({ view, me }) => view.settings.votesEach - (me?.votesLeft ?? 0))
  const left = useBoard(shownVotesLeftOf)
  const total = cast + left
  if (isShown && haveMoved) return <SignInToVote />
  if (!isShown || total === 0) return null

  return (
    <div className="votes-left">
      <CountDots
        className={total > 5 ? 'many' : ''}
        filled={left}
        total={total}
        own={left}
        label={t('{count} of {total}', { count: left, total })}
      />
      <span>{votesLeftText(left)}</span>
    </div>
  )
}

/** Votes that moved to an RSVP aren't used up: signing in reaches them. */
function SignInToVote(): ReactNode {
  const openDialog = useDialog()

  return (
    <Button size="small" variant="secondary" className="needs-script" onClick={() => openDialog({ kind: 'sign-in' })}>
      {t('Sign in to vote')}
    </Button>
  )
}

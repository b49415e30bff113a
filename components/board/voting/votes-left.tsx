'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { votesLeftText } from '#components/board/parts/labels-and-formatting.ts'
import { useFinishMergeOffer, useMergeOffer } from '#components/board/seat/merge-offer.ts'
import { isOnBoard } from '#components/board/seat/people.ts'
import { Button } from '#components/ui/button.tsx'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { t } from '#lib/translation/t'
import { shownVotesLeftOf } from './possible-votes.ts'

/** The viewer's remaining votes, while voting is open. Votes for which there is no topic are left out. */
export function VotesLeft(): ReactNode {
  const isShown = useBoard((state) => state.view.voting && isOnBoard(state))
  const haveMoved = useBoard(({ me }) => me?.votesMoved)
  const cast = useBoard(({ view, me }) => view.settings.votesEach - (me?.votesLeft ?? 0))
  const left = useBoard(shownVotesLeftOf)
  const mergeOffer = useMergeOffer()
  const total = cast + left
  if (isShown && haveMoved) return mergeOffer ? <MergeToVote name={mergeOffer.name} /> : <SignInToVote />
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

/** A browser that has the seat's link reaches those votes without another email. */
function MergeToVote({ name }: { name: string }): ReactNode {
  const { mergeGuest } = useBoardLive()
  const finish = useFinishMergeOffer(boardPlace)

  return (
    <div className="needs-script flex min-w-0 items-center gap-2">
      <span className="wrap-anywhere line-clamp-2 text-fine">
        {tRich('Are you {name}?', { name: <bdi>{name}</bdi> })}
      </span>
      <Button size="small" variant="secondary" className="flex-none" onClick={() => void mergeGuest(name).then(finish)}>
        {t('That’s me')}
      </Button>
    </div>
  )
}

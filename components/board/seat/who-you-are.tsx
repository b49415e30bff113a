'use client'

import { type ReactNode, useState } from 'react'
import { leaveBoard } from '#components/board/live/board-http-requests.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { Button } from '#components/ui/button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { idsWithEqualNames } from '#domains/board/view/duplicate-names'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { HaveSeatButton } from './have-seat-button.tsx'
import { type MergeOffer, useFinishMergeOffer, useMergeOffer } from './merge-offer.ts'
import { hasGivenOnlyName } from './people.ts'
import { useLeaveBoard } from './use-leave-board.ts'
import { WhichVotesCount } from './which-votes-count.tsx'

const place = 'seat'

/** Says who this browser is, if that may be someone else, or how to become one person with another device. */
export function WhoYouAre({ slug }: { slug: string }): ReactNode {
  const seat = useBoard(({ viewer }) => viewer.seat)
  const mergeOffer = useMergeOffer()
  const guestName = useBoard(({ me }) => (me?.guest ? me.name : null))
  const hasOnlyName = useBoard(hasGivenOnlyName)
  const phase = useBoard(({ view }) => view.phase)
  const [phaseAtPageTime] = useState(phase)

  if (mergeOffer) return <MergeQuestion {...mergeOffer} />
  if (guestName === null) return null

  // The line is for whoever has just opened the page. It goes with the next phase, when the page changes anyway: after
  // a delay, it would move the buttons under a finger. The list of people always shows it.
  const hasJustArrived = phase === phaseAtPageTime
  const hasSeat = hasOnlyName === false && seat
  if (hasSeat)
    return (
      <>
        {hasJustArrived && phase !== 'discussing' ? <WhoseSeat name={seat.name} /> : null}
        <SignInToModerate slug={slug} />
      </>
    )

  // The guest may be the browser's last user: someone has opened their own link here, or the meeting is over.
  const mayBeSomeoneElse = phase === 'closed' || (hasOnlyName && seat)
  return (
    <>
      {hasJustArrived && mayBeSomeoneElse ? <WhoseSeat name={guestName} /> : null}
      {hasOnlyName ? <SecondDeviceHint /> : null}
    </>
  )
}

export function WhoseSeat({ name }: { name: string }): ReactNode {
  const leave = useLeaveBoard(place, { keepsCall: true })
  return (
    <div className="board-line text-fine text-muted">
      <p className="wrap-anywhere">{tRich('You’re here as {name}.', { name: <bdi>{name}</bdi> })}</p>
      <Button size="small" variant="quiet" className="needs-script" onClick={() => void leave()}>
        {t('I’m someone else')}
      </Button>
      <RefusalMessage place={place} />
    </div>
  )
}

function SignInToModerate({ slug }: { slug: string }): ReactNode {
  const couldModerate = useBoard(({ me, index }) => !me?.moderator && index.people.get(me?.id ?? '')?.moderates)
  if (!couldModerate) return null

  const link = <a href={paths.signIn(paths.board(slug))} className="text-link" />
  return (
    <p className="text-fine text-muted">
      {tRich('You were made a moderator. <link>Sign in</link> to moderate.', { link })}
    </p>
  )
}

function MergeQuestion({ guest, name, other }: MergeOffer): ReactNode {
  const { boardId, mergeGuest } = useBoardLive()
  const finish = useFinishMergeOffer(place)

  return (
    <>
      <div className="board-seat needs-script">
        <p className="wrap-anywhere">
          {tRich('Someone joined as {guest} in this browser. If that was you, {name}, we’ll count you once.', {
            guest: <strong dir="auto">{guest}</strong>,
            name: <strong dir="auto">{name}</strong>,
          })}
        </p>
        <WhichVotesCount />
        <div className="flex flex-wrap gap-3">
          <Button size="small" onClick={() => void mergeGuest(name).then(finish)}>
            {t('That’s me')}
          </Button>
          <Button size="small" variant="secondary" onClick={() => void leaveBoard(boardId, other).then(finish)}>
            {t('Keep separate')}
          </Button>
        </div>
      </div>
      <WhoseSeat name={other === 'seat' ? guest : name} />
    </>
  )
}

/** People are never merged by a name or a typed address, so this only says how to do it. */
function SecondDeviceHint(): ReactNode {
  const openDialog = useDialog()
  const hint = useBoard(secondDeviceHintOf)
  if (!hint) return null

  return (
    <div className="board-line text-fine text-muted">
      <p>{hint}</p>
      <HaveSeatButton size="small" onClick={() => openDialog({ kind: 'sign-in' })} />
    </div>
  )
}

function secondDeviceHintOf({ view, me, rests }: BoardState): string | null {
  if (rests || view.stage === 'closed' || !me) return null
  if (me.votesMoved) return t('Your votes moved to your RSVP.')

  return idsWithEqualNames(view.people).has(me.id) ? t('Your name is here twice. Both you?') : null
}

'use client'

import { type ReactNode, useState } from 'react'
import { leaveBoard } from '#components/board/live/board-http-requests.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Outcome } from '#components/board/live/command-outbox.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { Button } from '#components/ui/button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { idsWithEqualNames } from '#domains/board/view/duplicate-names'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { HaveSeatButton } from './have-seat-button.tsx'
import { hasGivenOnlyName } from './people.ts'
import { useLeaveBoard } from './use-leave-board.ts'
import { WhichVotesCount } from './which-votes-count.tsx'

const place = 'seat'

/** Says who this browser is, if that may be someone else, or how to become one person with another device. */
export function WhoYouAre({ slug }: { slug: string }): ReactNode {
  const { seat, member, guestToMerge } = useBoard(({ viewer }) => viewer)
  const guestName = useBoard(({ me }) => (me?.guest ? me.name : null))
  const hasOnlyName = useBoard(hasGivenOnlyName)
  const phase = useBoard(({ view }) => view.phase)
  const [phaseAtPageTime] = useState(phase)

  if (member && guestToMerge) return <MergeOffer guest={guestToMerge} name={member.name} other="guest" />
  if (guestName === null) return null
  if (hasOnlyName && seat?.state === 'named') return <MergeOffer guest={guestName} name={seat.name} other="seat" />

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

/**
 * Offers to merge this browser's `guest` with the seat or member `name`. `other` is the one that it doesn't act as, and
 * that “Keep separate” forgets. A member is asked only after the event or the close, when the browser may have a new user.
 */
function MergeOffer({ guest, name, other }: { guest: string; name: string; other: 'guest' | 'seat' }): ReactNode {
  const { boardId, mergeGuest, store } = useBoardLive()

  function finish(outcome: Outcome): void {
    if (outcome.ok) location.reload()
    else store.refuse(place, outcome.refusal)
  }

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

'use client'

import type { ReactNode } from 'react'
import { leaveBoard } from '#components/board/live/board-http-requests.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Outcome } from '#components/board/live/command-outbox.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { Button } from '#components/ui/button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { hasNamesake } from '#lib/board/view/duplicate-names'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { useLeaveBoard } from './use-leave-board.ts'

const place = 'seat'

/** Says who this browser is, if that may be someone else, or how to become one person with another device. */
export function WhoYouAre({ slug }: { slug: string }): ReactNode {
  const { seat, member, guestToMerge } = useBoard(({ viewer }) => viewer)
  const guestName = useBoard(({ me }) => (me?.guest ? me.name : null))
  const isClosed = useBoard(({ view }) => view.stage === 'closed')
  // In the list of people, a guest is someone without a seat. The public view has no such list.
  const hasOnlyName = useBoard(({ me, index }) => index.people.get(me?.id ?? '')?.guest)
  const signIn = <a href={paths.signIn(paths.board(slug))} className="text-link" />

  if (member && guestToMerge) return <MergeOffer guest={guestToMerge} name={member.name} other="guest" />
  if (guestName === null) return null
  if (hasOnlyName && seat?.state === 'named') return <MergeOffer guest={guestName} name={seat.name} other="seat" />
  if (hasOnlyName === false && seat) return <WhoseSeat name={seat.name} signIn={signIn} />

  // The guest may be the browser's last user: someone has opened their own link here, or the meeting is over.
  const mayBeSomeoneElse = isClosed || (hasOnlyName && seat)
  return (
    <>
      {mayBeSomeoneElse ? <WhoseSeat name={guestName} signIn={signIn} /> : null}
      {hasOnlyName ? <NamesakeHint signIn={signIn} /> : null}
    </>
  )
}

export function WhoseSeat({ name, signIn }: { name: string; signIn: ReactNode }): ReactNode {
  const leave = useLeaveBoard(place, { keepsCall: true })
  const couldModerate = useBoard(({ me, index }) => !me?.moderator && index.people.get(me?.id ?? '')?.moderates)
  return (
    <div className="board-line text-fine text-muted">
      <p className="wrap-anywhere">{tRich('You’re here as {name}.', { name: <bdi>{name}</bdi> })}</p>
      <Button size="small" variant="quiet" className="needs-script" onClick={() => void leave()}>
        {t('I’m someone else')}
      </Button>
      {couldModerate ? (
        <p>{tRich('You were made a moderator. <link>Sign in</link> to moderate.', { link: signIn })}</p>
      ) : null}
      <RefusalMessage place={place} />
    </div>
  )
}

/** Offers to merge this browser's `guest` with the seat or member `name`. `other` is the one that it doesn't act as. */
function MergeOffer({ guest, name, other }: { guest: string; name: string; other: 'guest' | 'seat' }): ReactNode {
  const { boardId, mergeGuest, store } = useBoardLive()
  const mayLoseVotes = useBoard(({ view, me }) => view.stage !== 'closed' && me !== null && me.votes.length > 0)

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
        {mayLoseVotes ? <p>{t('If you also voted on another device, those votes count instead of these.')}</p> : null}
        <div className="flex flex-wrap gap-3">
          <Button size="small" onClick={() => void mergeGuest(name).then(finish)}>
            {t('That’s me')}
          </Button>
          <Button size="small" variant="secondary" onClick={() => void leaveBoard(boardId, other).then(finish)}>
            {t('Keep separate')}
          </Button>
        </div>
      </div>
      <WhoseSeat name={other === 'seat' ? guest : name} signIn={null} />
    </>
  )
}

/** People are never merged by name, so this only says how to do it. */
function NamesakeHint({ signIn }: { signIn: ReactNode }): ReactNode {
  const isShown = useBoard(({ view, me }) => view.stage !== 'closed' && me !== null && hasNamesake(me, view.people))
  const hasOpenedLink = useBoard(({ viewer }) => Boolean(viewer.seat))
  if (!isShown) return null

  return (
    <p className="text-fine text-muted">
      {hasOpenedLink
        ? tRich('Someone here has the same name. If that’s you, <link>sign in</link> to count once.', { link: signIn })
        : tRich(
            'Someone here has the same name. If that’s you, open the link in your email or <link>sign in</link>, to count once.',
            { link: signIn },
          )}
    </p>
  )
}

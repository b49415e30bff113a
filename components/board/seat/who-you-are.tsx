'use client'

import type { ReactNode } from 'react'
import { forgetSeat } from '#components/board/live/board-http-requests.ts'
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

/** Tells a guest whose seat they have, or how to become one person with their other device. */
export function WhoYouAre({ slug }: { slug: string }): ReactNode {
  const seat = useBoard(({ viewer }) => viewer.seat)
  const isGuest = useBoard(({ me }) => me?.guest === true && !me.removed)
  // In the list of people, a guest is someone without a seat. The public view has no such list.
  const hasOnlyName = useBoard(({ me, index }) => index.people.get(me?.id ?? '')?.guest)
  const signIn = <a href={paths.signIn(paths.board(slug))} className="text-link" />
  if (!isGuest || hasOnlyName === undefined) return null

  if (!hasOnlyName) return seat ? <WhoseSeat name={seat.name} signIn={signIn} /> : null
  return seat?.state === 'named' ? <MergeOffer name={seat.name} slug={slug} /> : <NamesakeHint signIn={signIn} />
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

function MergeOffer({ name, slug }: { name: string; slug: string }): ReactNode {
  const { mergeIntoSeat, store } = useBoardLive()
  const mayLoseVotes = useBoard(({ view, me }) => view.stage !== 'closed' && me !== null && me.votes.length > 0)

  function reloadOrRefuse(outcome: Outcome): void {
    if (outcome.ok) location.reload()
    else store.refuse(place, outcome.refusal)
  }

  return (
    <div className="board-seat needs-script">
      <p className="wrap-anywhere">
        {tRich('You opened the link of {name}. If that’s you, we’ll count you once.', {
          name: <strong dir="auto">{name}</strong>,
        })}
      </p>
      {mayLoseVotes ? <p>{t('If you also voted on another device, those votes count instead of these.')}</p> : null}
      <div className="flex flex-wrap gap-3">
        <Button size="small" onClick={() => void mergeIntoSeat(name).then(reloadOrRefuse)}>
          {t('That’s me')}
        </Button>
        <Button size="small" variant="secondary" onClick={() => void forgetSeat(slug).then(reloadOrRefuse)}>
          {t('I’m someone else')}
        </Button>
      </div>
      <RefusalMessage place={place} />
    </div>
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

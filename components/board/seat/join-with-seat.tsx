'use client'

import { type FormEvent, type ReactNode, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { Button, ButtonLink } from '#components/ui/button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { BoardSeat } from '#lib/board/queries'
import { t } from '#lib/translation/t'
import { useLeaveBoard } from './use-leave-board.ts'

type Props = {
  seat: BoardSeat
  signIn: string
  /** Where refusals are shown. A page and its dialog each have their own. */
  place: string
  /** The board admits no guests, so only signing in helps. */
  isRestricted?: boolean
}

/** Says whose link this browser has opened, and offers to join as them. People also get links from others. */
export function JoinWithSeat({ seat, signIn, place, isRestricted }: Props): ReactNode {
  const { join, store } = useBoardLive()
  const leave = useLeaveBoard(place)
  const [busy, setBusy] = useState(false)
  const needsSignIn = isRestricted || seat.state === 'needs-sign-in'
  const name = <bdi>{seat.name}</bdi>

  async function send(event: FormEvent): Promise<void> {
    event.preventDefault()
    setBusy(true)
    const outcome = await join(seat.name)
    setBusy(false)

    if (outcome.ok) store.announce(t('You joined as {name}.', { name: bidiIsolate(seat.name) }))
    else store.refuse(place, outcome.refusal)
  }

  return (
    <form className="board-seat needs-script" onSubmit={(event) => void send(event)}>
      <p className="heading text-title wrap-anywhere">{tRich('Welcome, {name}', { name })}</p>
      {needsSignIn ? <p>{t('Your link isn’t enough to join this board here. Sign in first.')}</p> : null}
      <div className="flex flex-wrap gap-3">
        {needsSignIn ? (
          <ButtonLink href={signIn}>{t('Sign in')}</ButtonLink>
        ) : (
          <SendButton busy={busy}>
            <span className="wrap-anywhere">{tRich('Join as {name}', { name })}</span>
          </SendButton>
        )}
        <Button variant="secondary" onClick={() => void leave()}>
          {t('I’m someone else')}
        </Button>
      </div>
      <RefusalMessage place={place} />
    </form>
  )
}

'use client'

import { type FormEvent, type ReactNode, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { Button } from '#components/ui/button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { useHydrated } from '#components/ui/use-hydrated.ts'
import type { RefusalCode } from '#domains/board/model/refusals'
import type { BoardSeat } from '#domains/board/queries'
import { t } from '#lib/translation/t'
import { useLeaveBoard } from './use-leave-board.ts'

type Props = {
  seat: BoardSeat
  signIn: () => void
  /** Where refusals are shown. A page and its dialog each have their own. */
  place: string
  /** Why the board admits no new guest, if so. */
  refused?: RefusalCode | null
}

/** Says whose link this browser has opened, and offers to join as them. People also get links from others. */
export function JoinWithSeat({ seat, signIn, place, refused = null }: Props): ReactNode {
  const { join, store } = useBoardLive()
  const leave = useLeaveBoard(place, { keepsCall: true })
  const isClosed = useBoard(({ view }) => view.stage === 'closed')
  const [busy, setBusy] = useState(false)
  const hydrated = useHydrated()
  const needsSignIn = refused !== null || seat.state === 'needs-sign-in'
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
      <p className="seat-welcome heading">{tRich('Welcome, {name}', { name })}</p>
      {isClosed ? <p>{t('You took part, so you can go on here too.')}</p> : null}
      {needsSignIn ? <p>{whySignInText(refused)}</p> : null}
      <div className="seat-buttons">
        {needsSignIn ? (
          <Button disabled={!hydrated} onClick={signIn}>
            {t('Sign in')}
          </Button>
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

function whySignInText(refused: RefusalCode | null): string {
  if (refused === 'board-locked')
    return t('The moderator locked this board. If you joined it before, sign in to go on here.')
  if (refused === 'rsvps-only') return t('This board is for people who have a seat and are signed in.')
  return t('Your link isn’t enough to join this board here. Sign in first.')
}

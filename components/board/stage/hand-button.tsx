'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/context.tsx'
import { ActButton } from '#components/board/parts/act-button.tsx'
import { NoteButton } from '#components/board/stage/notes.tsx'
import { ThumbBar } from '#components/board/stage/thumb-bar.tsx'
import type { Id } from '#lib/board/model/state'
import { counted } from '#lib/wording'

/**
 * Raises or lowers your hand, and tells you when it's your turn. On a phone it stays at the bottom of the screen, with the
 * thumbs and the way to the notes.
 */
export function HandButton({ topicId }: { topicId: Id }): ReactNode {
  const me = useBoard((state) => (state.me && state.me.id !== '' && !state.me.removed ? state.me.id : null))
  const hand = useBoard(({ index }) => index.people.get(me ?? '')?.hand ?? 0)
  const speaks = useBoard(({ view }) => me !== null && view.speakerId === me)
  useTurnNews(hand, speaks)
  if (me === null) return null
  return (
    <div className="hand-bar">
      <ThumbBar />
      {hand > 0 || speaks ? <span className="fact text-muted">{turnText(hand, speaks)}</span> : null}
      <ActButton
        size="small"
        variant="secondary"
        className={hand > 0 ? 'hand up' : 'hand'}
        data-key="hand"
        place="hands"
        order={{ type: hand > 0 ? 'lower-hand' : 'raise-hand', topicId, participantId: me }}
      >
        {hand > 0 ? 'Lower hand' : 'Raise hand'}
      </ActButton>
      <NoteButton />
    </div>
  )
}

function turnText(hand: number, speaks: boolean): string {
  if (speaks && hand === 0) return 'Your turn to speak'
  return hand === 1 ? 'You’re next' : `${counted(hand - 1, 'person', 'people')} ahead of you`
}

/** Tells a screen reader when your place in the queue changes, but not where you were when the page loaded. */
function useTurnNews(hand: number, speaks: boolean): void {
  const { store } = useBoardLive()
  const last = useRef({ hand, speaks })
  useEffect(() => {
    const before = last.current
    last.current = { hand, speaks }
    if (speaks && !before.speaks) store.say('It’s your turn to speak.')
    else if (hand === 1 && before.hand !== 1) store.say('Your hand is up. You’re next.')
    else if (hand > 1 && before.hand === 0) store.say(`Your hand is up. ${turnText(hand, false)}.`)
  }, [hand, speaks, store])
}

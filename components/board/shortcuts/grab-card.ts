import type { BoardLive } from '#components/board/live/live-board.ts'
import { moveTopic } from '#components/board/topics/move-topic.ts'
import type { Move } from '#components/board/topics/reorder-topics.ts'
import { t } from '#lib/translation/t'

const keyMoves: Record<string, Move> = {
  ArrowUp: 'up',
  ArrowLeft: 'up',
  ArrowDown: 'down',
  ArrowRight: 'down',
  Home: 'top',
  End: 'end',
}

/** Lets the arrow keys move a topic, until another key or a click. */
export function grabCard(card: HTMLElement, live: Pick<BoardLive, 'run' | 'store'>): void {
  const listening = new AbortController()
  const options = { signal: listening.signal, capture: true }

  function release(): void {
    listening.abort()
    delete card.dataset.grabbed
  }

  function handleKey(event: KeyboardEvent): void {
    const move = keyMoves[event.key]
    if (!move || !card.isConnected || event.ctrlKey || event.metaKey || event.altKey) {
      release()
      return
    }

    event.preventDefault()
    moveTopic(live, card.dataset.topic ?? '', move)
  }

  card.dataset.grabbed = 'true'
  document.addEventListener('keydown', handleKey, options)
  document.addEventListener('pointerdown', release, options)
  live.store.announce(t('Move this topic with the arrow keys.'))
}

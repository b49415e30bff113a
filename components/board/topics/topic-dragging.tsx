'use client'

import { type ReactNode, type RefObject, useEffect } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { type Drop, startDraggingTopicCard } from './drag-topic-card.ts'
import { moveTopic } from './move-topic.ts'
import type { Move } from './reorder-topics.ts'

/** Lets a moderator drag the cards of a list with the mouse. A finger scrolls instead, and uses the card's ⋯. */
export function TopicDragging({ list }: { list: RefObject<HTMLElement | null> }): ReactNode {
  const live = useBoardLive()

  useEffect(() => {
    function handleDown(event: PointerEvent): void {
      const target = event.target as Element
      const card = target.closest<HTMLElement>('.topic')
      if (!card || event.pointerType !== 'mouse' || event.button !== 0 || target.closest('a, button, .topic details'))
        return

      followPointer(card, event, (move) => moveTopic(live, card.dataset.topic ?? '', move))
    }

    const element = list.current
    element?.addEventListener('pointerdown', handleDown)
    return () => element?.removeEventListener('pointerdown', handleDown)
  }, [list, live])

  return null
}

function followPointer(card: HTMLElement, start: PointerEvent, onDrop: (move: Move) => void): void {
  const listening = new AbortController()
  const options = { signal: listening.signal, capture: true }
  let drag = startDraggingTopicCard(card, start)
  let hasMoved = false

  function endDrag(): Drop | null {
    hasMoved ||= card.dataset.dragged !== undefined
    const place = drag?.end() ?? null
    drag = null
    return place
  }

  function release({ type }: PointerEvent): void {
    const place = endDrag()
    const beside = place?.card.getAttribute('data-topic')
    if (type === 'pointerup' && place && beside) onDrop({ beside, side: place.side })

    // The click that follows a drag must not open the card.
    if (hasMoved) document.addEventListener('click', (click) => click.stopPropagation(), options)
    setTimeout(() => listening.abort())
  }

  document.addEventListener('pointermove', (event) => drag?.moveTo(event), options)
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && endDrag(), options)
  document.addEventListener('pointerup', release, options)
  document.addEventListener('pointercancel', release, options)
}

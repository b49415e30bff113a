'use client'

import { type KeyboardEvent, type PointerEvent, type ReactNode, useRef } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { Id } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { type Drag, startDraggingTopicCard } from './drag-topic-card.ts'
import type { Move } from './reorder-topics.ts'
import { useMoveTopic } from './use-move-topic.ts'

const keyMoves: Record<string, Move> = {
  ArrowUp: 'up',
  ArrowLeft: 'up',
  ArrowDown: 'down',
  ArrowRight: 'down',
  Home: 'top',
  End: 'end',
}

/** For moderators: the handle to drag an open topic, or to move it with arrow keys. */
export function TopicDragHandle({ topicId, title }: { topicId: Id; title: string }): ReactNode {
  const moderator = useBoard(({ me, view }) => me?.moderator === true && view.stage !== 'closed')
  const move = useMoveTopic(topicId, title)
  const drag = useRef<Drag | null>(null)
  if (!moderator) return null
  const handleKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && drag.current) {
      drag.current.end()
      drag.current = null
      return
    }
    const to = keyMoves[event.key]
    if (to === undefined || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    move(to)
  }
  const startDrag = (event: PointerEvent<HTMLButtonElement>): void => {
    if (event.button !== 0) return
    event.currentTarget.setPointerCapture(event.pointerId)
    drag.current = startDraggingTopicCard(event.currentTarget, event.nativeEvent)
  }
  const drop = (): void => {
    const place = drag.current?.end() ?? null
    drag.current = null
    const beside = place?.card.querySelector<HTMLElement>('.move-handle')?.dataset.topic
    if (place && beside) move({ beside, side: place.side })
  }
  const cancelDrag = (): void => {
    drag.current?.end()
    drag.current = null
  }
  return (
    <button
      type="button"
      className="move-handle needs-script"
      data-key="move"
      data-topic={topicId}
      aria-label={t('Move {title}: arrow keys, or drag', { title })}
      onClick={({ currentTarget }) => currentTarget.focus()}
      onKeyDown={handleKeyDown}
      onPointerDown={startDrag}
      onPointerMove={(event) => drag.current?.moveTo(event.nativeEvent)}
      onPointerUp={drop}
      onPointerCancel={cancelDrag}
    >
      <svg viewBox="0 0 10 16" width="10" height="16" aria-hidden="true" fill="currentColor">
        {[2, 8, 14].flatMap((y) => [2, 8].map((x) => <circle key={`${x} ${y}`} cx={x} cy={y} r="1.6" />))}
      </svg>
    </button>
  )
}

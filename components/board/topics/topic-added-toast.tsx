'use client'

import { CircleCheck } from 'lucide'
import { type ReactNode, useEffect, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { Button } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

const shownMs = 10_000

/** Confirms that a topic was added, with a button that jumps to its card, which may be far down the page. */
export function TopicAddedToast(): ReactNode {
  const { store } = useBoardLive()
  const added = useBoard((state) => (state.index.topics.has(state.added ?? '') ? state.added : null))
  const message = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (added === null) return
    // Keep the message while it is focused or hovered.
    const timer = setInterval(() => {
      if (!message.current?.matches(':focus-within, :hover')) store.setAdded(null)
    }, shownMs)
    return () => clearInterval(timer)
  }, [added, store])
  if (added === null) return null
  return (
    <div ref={message} className="topic-added">
      <Icon of={CircleCheck} size={20} />
      <p>{t('Your topic is on the board.')}</p>
      <Button
        size="small"
        variant="quiet"
        className="shrink-0"
        onClick={() => {
          document.getElementById(`topic-${added}`)?.focus()
          store.setAdded(null)
        }}
      >
        {t('See it')}
      </Button>
    </div>
  )
}

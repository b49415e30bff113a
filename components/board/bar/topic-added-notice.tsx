'use client'

import { type ReactNode, useEffect } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { Button } from '#components/ui/button.tsx'
import type { Id } from '#domains/board/model/state'
import { t } from '#lib/translation/t'
import { useExpiringMessage } from './use-expiring-message.ts'

/** Confirms that a topic was added, with a button that jumps to its card, which may be far down the page. */
export function TopicAddedNotice({ topicId }: { topicId: Id }): ReactNode {
  const { store } = useBoardLive()
  const message = useExpiringMessage(topicId, () => store.setAdded(null))
  const isHidden = useBoard(({ index }) => index.topics.get(topicId)?.hidden)
  useEffect(() => {
    if (isHidden) store.setAdded(null)
  }, [isHidden, store])

  function showTopic(): void {
    document.getElementById(`topic-${topicId}`)?.focus()
    store.setAdded(null)
  }

  return (
    <div ref={message} className="board-message topic-added">
      <p>{t('Your topic is on the board.')}</p>
      <Button size="small" variant="quiet" onClick={showTopic}>
        {t('See it')}
      </Button>
    </div>
  )
}

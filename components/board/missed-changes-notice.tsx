'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

/** The "While you were away" notice. It stays until the user dismisses it or its lines are no longer true. */
export function MissedChangesNotice(): ReactNode {
  const { store } = useBoardLive()
  const missed = useBoard((state) => state.missed)
  if (missed.length === 0) return null
  return (
    <section aria-labelledby="missed" className="board-notice missed">
      <h2 id="missed" className="text-lead">
        {t('While you were away')}
      </h2>
      <ul>
        {missed.map(({ text }) => (
          <li key={text} className="wrap-anywhere">
            {text}
          </li>
        ))}
      </ul>
      <Button size="small" variant="secondary" onClick={() => store.setMissed([])}>
        {t('Got it')}
      </Button>
    </section>
  )
}

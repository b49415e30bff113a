'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { votesLeftText } from '#components/board/live/labels-and-formatting.ts'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { t } from '#lib/translation/t'

/** The viewer's remaining votes, while voting is open. */
export function VotesLeft(): ReactNode {
  const voting = useBoard((state) => state.view.voting)
  const each = useBoard((state) => state.view.settings.votesEach)
  const left = useBoard((state) => (state.me && !state.me.removed ? state.me.votesLeft : null))
  if (!voting || left === null) return null
  return (
    <div className="votes-left">
      <CountDots
        className={each > 5 ? 'many' : ''}
        filled={left}
        total={each}
        own={left}
        label={t('{count} of {total}', { count: left, total: each })}
      />
      <span>{votesLeftText(left)}</span>
    </div>
  )
}

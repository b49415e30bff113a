'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { t } from '#lib/translation/t'
import { DoneVotingButton } from './voting-progress.tsx'

/** The viewer's remaining votes, always visible while voting is open: in the sidebar, or at the bottom on a phone. */
export function VotesLeft(): ReactNode {
  const voting = useBoard((state) => state.view.voting)
  const each = useBoard((state) => state.view.settings.votesEach)
  const left = useBoard((state) => (state.me && !state.me.removed ? state.me.votesLeft : null))
  if (!voting || left === null) return null
  return (
    <div className="votes-left needs-script">
      <CountDots
        size="large"
        filled={left}
        total={each}
        own={left}
        label={t('{count} of {total}', { count: left, total: each })}
      />
      <span>
        {left === 0 ? t('No votes left') : t('{count, plural, one {# vote} other {# votes}} left', { count: left })}
      </span>
      <DoneVotingButton />
    </div>
  )
}

'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { t } from '#lib/translation/t'

/** Warns a guest who has voted, before they become one person with their seat or account. */
export function WhichVotesCount(): ReactNode {
  const mayLoseVotes = useBoard(({ view, me }) => view.stage !== 'closed' && me !== null && me.votes.length > 0)
  return mayLoseVotes ? <p>{t('If you also voted on another device, those votes count instead of these.')}</p> : null
}

'use client'

import type { ReactNode } from 'react'
import { hasSameJson } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { voteCountText } from '#components/board/parts/labels-and-formatting.ts'
import type { Id } from '#domains/board/model/state'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

/** The viewer's votes per topic, in the board's order. Null while voting is open, or if they cast none. */
function ownVotesByTopicOf({
  view,
  me,
}: Pick<BoardState, 'view' | 'me'>): { id: Id; title: string; votes: number }[] | null {
  if (!me || view.voting || me.votes.length === 0) return null
  return view.topics.flatMap(({ id, title }) => {
    const votes = me.votes.filter((topicId) => topicId === id).length
    return votes > 0 ? [{ id, title, votes }] : []
  })
}

export function OwnVotesSummary(): ReactNode {
  const receipt = useBoard(ownVotesByTopicOf, hasSameJson)
  if (!receipt) return null
  const all = receipt.reduce((sum, { votes }) => sum + votes, 0)
  return (
    <details className="fold receipt">
      <summary>{t('Your votes: {count}', { count: all })}</summary>
      <ul>
        {receipt.map(({ id, title, votes }) => (
          <li key={id} dir={directionOf(title)} className="wrap-anywhere">
            {title} <span className="fact text-muted">{voteCountText(votes)}</span>
          </li>
        ))}
      </ul>
      <p className="text-muted">{t('Only you can see this.')}</p>
    </details>
  )
}

'use client'

import { type ReactNode, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { Id } from '#lib/board/model/state'
import { t } from '#lib/translation/t'

/** The "My votes" and "My topics" filters are offered only for lists with more topics than this. */
const maxUnfilteredTopics = 6
const noIds: readonly Id[] = []

/**
 * Returns the topic ids to show, and the filter buttons "All", "My votes" and "My topics". A filter keeps the topics
 * that matched when it was chosen, so that taking back a vote doesn't shift the list.
 */
export function useMyTopicsFilter(ids: readonly Id[], offered: boolean): [readonly Id[], ReactNode] {
  const on = useBoard(
    ({ view, me }) => offered && ids.length > maxUnfilteredTopics && view.voting && me !== null && !me.removed,
  )
  const votes = useBoard(({ me }) => (on && me ? me.votes : noIds), haveSameItems)
  const topics = useBoard(({ me }) => (on && me ? me.topics : noIds), haveSameItems)
  const [choice, choose] = useState<{ name: string; ids: readonly Id[]; proposed: number } | null>(null)
  if (!on) return [ids, null]
  // Drop the filter when the viewer proposes a topic, so that the new topic is visible.
  const chosen = choice && topics.length <= choice.proposed ? choice : null
  const among = (some: readonly Id[]) => ids.filter((id) => some.includes(id))
  const filters = [
    { name: 'all', label: t('All'), found: ids },
    { name: 'votes', label: t('My votes'), found: among(votes) },
    { name: 'topics', label: t('My topics'), found: among(topics) },
  ]
  const chips = (
    <fieldset aria-label={t('Topics to show')} className="own-filter needs-script">
      {filters.map(({ name, label, found }) => {
        const pressed = name === (chosen?.name ?? 'all')
        return (
          <button
            key={name}
            type="button"
            className={pressed ? 'chip chip-on' : 'chip'}
            aria-pressed={pressed}
            aria-disabled={found.length === 0 || undefined}
            onClick={() => {
              if (found.length > 0) choose(found === ids ? null : { name, ids: found, proposed: topics.length })
            }}
          >
            {label} <span className="chip-count">{found.length}</span>
          </button>
        )
      })}
    </fieldset>
  )
  const shown = among(chosen?.ids ?? noIds)
  return [shown.length > 0 ? shown : ids, chips]
}

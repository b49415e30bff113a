'use client'

import { Mic } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { CommandItem } from '#components/board/parts/menu-items.tsx'
import { isHiddenUntilVoting } from '#domains/board/model/state'
import type { TopicView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'

/**
 * Whether the viewer can volunteer to introduce a topic. Only topics without a known author on this board need that.
 * Visitors cannot volunteer, because they see no authors.
 * If authors are hidden, a topic's own author also gets the button: its absence on their screen would give them away.
 */
function mayVolunteerToIntroduce({ view, index, me }: BoardState, topic: TopicView): boolean {
  const { status, authorId, hidden, introducerId, introduced } = topic
  const settled = introducerId !== undefined || introduced || index.people.has(authorId ?? '')
  return status === 'open' && me !== null && !settled && !hidden && !isHiddenUntilVoting(view, topic)
}

export function IntroduceTopicItem({ topic }: { topic: TopicView }): ReactNode {
  const { id: topicId, title, status, introducerId } = topic
  const mine = useBoard(({ me }) => status === 'open' && introducerId !== undefined && me?.id === introducerId)
  const needed = useBoard((state) => mayVolunteerToIntroduce(state, topic))
  if (!mine && !needed) return null
  return (
    <CommandItem
      icon={Mic}
      command={{ type: mine ? 'withdraw-intro' : 'offer-intro', topicId }}
      title={mine ? undefined : t('Say a few words to open this topic')}
      aria-label={mine ? t('Don’t introduce {title}', { title }) : t('Introduce {title}', { title })}
    >
      {mine ? t('Don’t introduce') : t('Introduce')}
    </CommandItem>
  )
}

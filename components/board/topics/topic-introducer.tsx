'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { topicPlace } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { type Id, isHiddenUntilVoting } from '#lib/board/model/state'
import type { TopicView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'

/** Returns "Ana will introduce it" before a topic is discussed, then "introduced by Ana". Empty without a volunteer. */
export function introducerTextOf({ index, me }: BoardState, topicId: Id): string {
  const topic = index.topics.get(topicId)
  const person = index.people.get(topic?.introducerId ?? '')
  if (!topic || !person) return ''
  const mine = person.id === me?.id
  const waits = topic.status === 'open' || topic.status === 'parked'
  const name = bidiIsolate(person.name)
  if (waits) return mine ? t('you’ll introduce it') : t('{name} will introduce it', { name })
  return mine ? t('introduced by you') : t('introduced by {name}', { name })
}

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

export function IntroduceTopicButton({ topic }: { topic: TopicView }): ReactNode {
  const { id: topicId, title, status, introducerId } = topic
  const mine = useBoard(({ me }) => status === 'open' && introducerId !== undefined && me?.id === introducerId)
  const needed = useBoard((state) => mayVolunteerToIntroduce(state, topic))
  if (!mine && !needed) return null
  return (
    <CommandButton
      size="small"
      variant="quiet"
      className="needs-script"
      place={topicPlace(topicId)}
      command={{ type: mine ? 'withdraw-intro' : 'offer-intro', topicId }}
      title={mine ? undefined : t('Say a few words to open this topic')}
      aria-label={mine ? t('Don’t introduce {title}', { title }) : t('Introduce {title}', { title })}
    >
      {mine ? t('Don’t introduce') : t('Introduce')}
    </CommandButton>
  )
}

'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { mayRunDiscussion } from '#components/board/live/may-run-discussion.ts'
import { topicPlace } from '#components/board/live/places.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { VoteButton } from '#components/board/voting/vote-button.tsx'
import type { TopicView } from '#lib/board/view/view'
import { t, tIn } from '#lib/translation/t'

/** The buttons beside a topic's title: Vote, and also Start while no topic is being discussed. */
export function TopicButtons({ topic }: { topic: TopicView }): ReactNode {
  const { id: topicId, title, status } = topic
  const isUnavailable = topic.hidden === true || status === 'parked'
  const closed = useBoard((state) => state.view.stage === 'closed')
  const mayStart = useBoard(
    (state) => state.view.phase === 'discussing' && !state.view.current && mayRunDiscussion(state),
  )
  if (closed || (status !== 'open' && status !== 'parked')) return null
  return (
    <div className="topic-side needs-script">
      {mayStart && !isUnavailable ? (
        <CommandButton
          size="small"
          variant="secondary"
          data-home="stage"
          place={topicPlace(topicId)}
          command={{ type: 'start-topic', topicId }}
          aria-label={t('Start discussing {title}', { title })}
        >
          {tIn('verb', 'Start')}
        </CommandButton>
      ) : null}
      <VoteButton hidden={isUnavailable} topicId={topicId} title={title} />
    </div>
  )
}

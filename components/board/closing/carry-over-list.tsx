'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { voteCountText } from '#components/board/live/labels-and-formatting.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { isUndiscussedTopic } from '#lib/board/rules/after-meeting'
import type { TopicView } from '#lib/board/view/view'
import { t, tIn } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'

const byVotes = (a: TopicView, b: TopicView) => (b.votes ?? 0) - (a.votes ?? 0)

/** Lets moderators choose which undiscussed topics carry over to the next event. By default, all of them do. */
export function CarryOverList(): ReactNode {
  const moderator = useBoard((state) => state.me?.moderator === true || state.viewer.moderator)
  const cancelled = useBoard((state) => state.view.cancelled)
  const topics = useBoard((state) => state.view.topics.filter(isUndiscussedTopic).toSorted(byVotes), haveSameItems)
  if (!moderator || cancelled || topics.length === 0) return null
  const offeredCount = topics.filter(({ dropped, hidden }) => !dropped && !hidden).length
  const carriedCount = topics.filter(({ dropped }) => !dropped).length
  return (
    <section aria-labelledby="stayed-title" data-home="stayed-title" className="stayed">
      <div className="column-head">
        <h2 id="stayed-title" tabIndex={-1}>
          {t('Carry over to the next event')}
        </h2>
        <span className="fact text-muted">
          {t('{count} of {total} carried over', { count: offeredCount, total: topics.length })}
        </span>
      </div>
      <p className="text-muted">
        {t(
          'We didn’t get to {count, plural, one {# topic} other {# topics}}. Topics you carry over will be offered next time. Dropped topics won’t.',
          { count: topics.length },
        )}
      </p>
      <ul className="stayed-list">
        {topics.map((topic) => (
          <CarryOverItem key={topic.id} topic={topic} />
        ))}
      </ul>
      {topics.length > 1 ? (
        <div className="needs-script flex flex-wrap gap-3">
          {carriedCount > 0 ? (
            <CommandButton
              size="small"
              variant="secondary"
              place="stayed"
              command={{ type: 'drop-topic', topicId: null }}
            >
              {t('Drop all')}
            </CommandButton>
          ) : null}
          {carriedCount < topics.length ? (
            <CommandButton
              size="small"
              variant="secondary"
              place="stayed"
              command={{ type: 'carry-topic', topicId: null }}
            >
              {t('Carry all over')}
            </CommandButton>
          ) : null}
        </div>
      ) : null}
      <RefusalMessage place="stayed" />
    </section>
  )
}

function CarryOverItem({ topic: { id: topicId, title, dropped, votes, hidden } }: { topic: TopicView }): ReactNode {
  // Not translated: a key.
  const place = `stayed ${topicId}`
  return (
    <li className={dropped ? 'stayed-topic dropped' : 'stayed-topic'}>
      <div>
        <p dir={directionOf(title)} className={hidden ? 'stayed-title hidden-words' : 'stayed-title'}>
          {title}
        </p>
        <p className="fact text-muted">
          {[
            votes !== undefined && voteCountText(votes),
            dropped ? t('dropped') : hidden ? t('hidden, so not carried over') : t('carried over'),
          ]
            .filter(Boolean)
            .join(' · ')}
        </p>
        <RefusalMessage place={place} />
      </div>
      <CommandButton
        size="small"
        variant={dropped ? 'secondary' : 'quiet'}
        className="needs-script"
        place={place}
        command={{ type: dropped ? 'carry-topic' : 'drop-topic', topicId }}
        aria-label={dropped ? t('Carry over {title}', { title }) : t('Drop {title}', { title })}
      >
        {dropped ? t('Carry over') : tIn('verb', 'Drop')}
      </CommandButton>
    </li>
  )
}

'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { hasSameJson } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { tRich } from '#components/ui/t-rich.ts'
import type { Id } from '#domains/board/model/state'
import type { Me, TopicView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'

type MergedTopic = NonNullable<TopicView['merged']>[number]

type Props = {
  merged: MergedTopic[]
  /** Renders more about each topic, below its title. */
  more?: (topic: MergedTopic) => ReactNode
}

/** Lists the topics that were merged into this one, and any votes that the viewer got back because of that. */
export function MergedTopics({ merged, more }: Props): ReactNode {
  const returned = useBoard(returnedVoteTextsOf, hasSameJson)
  return (
    <ul className="merged" aria-label={t('Merged into this topic')}>
      {merged.map((topic) => (
        <li key={topic.id}>
          {tRich('<muted>Includes </muted>{title}', {
            title: bidiIsolate(topic.title),
            muted: <span className="text-muted" />,
          })}
          {returned[topic.id] ? <p className="text-muted">{returned[topic.id]}</p> : null}
          {more?.(topic)}
        </li>
      ))}
    </ul>
  )
}

/** The messages that tell the viewer which votes a merge returned to them, keyed by the merged topic's id. */
function returnedVoteTextsOf(state: BoardState): Readonly<Record<Id, string>> {
  return Object.fromEntries((state.me?.released ?? []).map((item) => [item.topicId, returnedVotesText(state, item)]))
}

type ReturnedVotes = Me['released'][number]

/** Explains why a merge returned votes: the viewer had voted for both topics, or the resulting topic is their own. */
function returnedVotesText({ view, me }: Pick<BoardState, 'view' | 'me'>, { intoId, votes }: ReturnedVotes): string {
  const into = view.topics.find(({ id }) => id === intoId)
  const own = !view.settings.selfVotes && into?.anonymous !== true && me?.topics.includes(intoId) === true
  return own
    ? t('You can’t vote for your own topic here, so you got {votes, plural, one {# vote} other {# votes}} back.', {
        votes,
      })
    : t('You voted for both, so you got {votes, plural, one {# vote} other {# votes}} back.', { votes })
}

export function useReturnedVotesAnnouncement(): void {
  const { store } = useBoardLive()
  const released = useBoard(({ me }) => me?.released)
  const last = useRef(released)
  useEffect(() => {
    const known = last.current?.map(({ topicId }) => topicId)
    const fresh = known ? (released ?? []).filter(({ topicId }) => !known.includes(topicId)) : []
    const words = fresh.map((item) => returnedVotesText(store.get(), item))
    if (words.length > 0) store.announce([t('Two topics were merged.'), ...words].join(' '))
    last.current = released
  }, [released, store])
}

'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { topicPlace } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { TopicDetailsText } from '#components/board/parts/topic-details-text.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { Id } from '#lib/board/model/state'
import type { Me, TopicView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'

type Props = {
  intoId: Id
  merged: NonNullable<TopicView['merged']>
  /** If true, shows the details expanded and no Unmerge button. Used for the topic under discussion. */
  whole?: boolean
}

/** Lists the topics that were merged into this one, and any votes that the viewer got back because of that. */
export function MergedTopics({ intoId, merged, whole = false }: Props): ReactNode {
  const moderator = useBoard(({ me, view }) => !whole && me?.moderator === true && view.stage !== 'closed')
  const words = useBoard(returnedVoteTextsOf, hasSameJson)
  return (
    <ul className="merged" aria-label={t('Merged into this topic')}>
      {merged.map(({ id, title, details }) => {
        const word = words[id]
        return (
          <li key={id}>
            <span className="min-w-0 wrap-anywhere">
              {tRich('<muted>Includes </muted>{title}', {
                title: bidiIsolate(title),
                muted: <span className="fact text-muted" />,
              })}
            </span>
            {moderator ? (
              <CommandButton
                size="small"
                variant="quiet"
                className="needs-script"
                place={topicPlace(intoId)}
                command={{ type: 'unmerge-topic', topicId: id }}
                aria-label={t('Unmerge {title}', { title })}
              >
                {t('Unmerge')}
              </CommandButton>
            ) : null}
            {word ? <p className="merged-word">{word}</p> : null}
            {details ? <MergedTopicDetails details={details} whole={whole} /> : null}
          </li>
        )
      })}
    </ul>
  )
}

function MergedTopicDetails({ details, whole }: { details: string; whole: boolean }): ReactNode {
  if (whole)
    return (
      <div className="merged-details">
        <TopicDetailsText details={details} />
      </div>
    )
  return (
    <details className="fold merged-details">
      <summary>{t('Details')}</summary>
      <TopicDetailsText details={details} />
    </details>
  )
}

/** The messages that tell the viewer which votes a merge returned to them, keyed by the merged topic's id. */
function returnedVoteTextsOf(state: BoardState): Readonly<Record<Id, string>> {
  return Object.fromEntries((state.me?.released ?? []).map((item) => [item.topicId, returnedVotesText(state, item)]))
}

const hasSameJson = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b)

type ReturnedVotes = Me['released'][number]

/** Explains why a merge returned votes: the viewer had voted for both topics, or the resulting topic is their own. */
export function returnedVotesText(
  { view, me }: Pick<BoardState, 'view' | 'me'>,
  { intoId, votes }: ReturnedVotes,
): string {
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

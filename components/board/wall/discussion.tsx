'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { peopleHereOf } from '#components/board/seat/people.ts'
import { acceptsTaps } from '#components/board/stage/real-thumbs.ts'
import { nextTopicOf, previousTopicOf } from '#components/board/stage/stage-topics.ts'
import { currentThumbVoteOf } from '#components/board/stage/thumb-vote-state.ts'
import { TopicTimer } from '#components/board/stage/timer.tsx'
import type { MeetingEnd } from '#components/board/stage/use-event-end.ts'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { EmptyCup } from '#components/ui/timer-cup.tsx'
import type { Current } from '#domains/board/model/state'
import { tableLabelOf } from '#domains/board/view/single-table-view'
import type { LineView, TopicView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { AutoFitPages } from './auto-fit-pages.tsx'
import { DiscussedNote } from './discussed-note.tsx'
import { RaisedHands } from './raised-hands.tsx'
import { ThumbVote, ThumbVoteCard } from './thumb-vote.tsx'
import { WallTitle } from './title.tsx'
import {
  ColumnHeading,
  DiscussedColumn,
  ToDiscussColumn,
  useDiscussedTopics,
  useWaitingTopics,
} from './topic-columns.tsx'
import { useBoardViewWithNotes } from './use-view-with-notes.ts'

/**
 * The wall during the discussion: To discuss, Discussing and Discussed, without an empty column. A thumb vote replaces
 * them while people can tap.
 */
export function DiscussionWall({ event, join }: { event: MeetingEnd; join: ReactNode }): ReactNode {
  const current = useBoard(({ view }) => view.current)
  const title = useBoard(({ view, index }) => index.topics.get(view.current?.topicId ?? '')?.title ?? '')
  const round = useBoard(currentThumbVoteOf)
  const previous = useBoard(previousTopicOf)
  const notes = useBoardViewWithNotes()
  const isTapping = useBoard(({ view }) => acceptsTaps(round, view))
  const hasWaiting = useWaitingTopics().length > 0
  const discussed = useDiscussedTopics()
  if (round && isTapping) return <ThumbVote round={round} title={title} />

  const lines = notes && !notes.notesWithheld ? notes.lines : null
  const ended = previous?.hidden ? undefined : previous
  const pile = current ? discussed : discussed.filter(({ id }) => id !== ended?.id)
  const hasPile = pile.length > 0
  return (
    <div className="wall-body wall-discussion">
      {hasWaiting ? (
        <div className="wall-side">
          <ToDiscussColumn event={event} isOnlyColumn={!hasPile} hasQrCode={join !== null} />
          {join}
        </div>
      ) : null}
      {current ? (
        <CurrentTopicOnWall current={current} title={title} />
      ) : (
        <BetweenTopicsOnWall ended={ended} lines={lines ?? []} />
      )}
      {hasPile || (join && !hasWaiting) ? (
        <div className="wall-side">
          {hasPile ? <DiscussedColumn topics={pile} lines={lines} endedId={ended?.id} /> : null}
          {hasWaiting ? null : join}
        </div>
      ) : null}
    </div>
  )
}

function CurrentTopicOnWall({ current, title }: { current: Current; title: string }): ReactNode {
  const hands = useBoard(({ view }) => view.counts.hands)
  const round = useBoard(currentThumbVoteOf)
  const position = useBoard(({ index }) => index.topics.get(current.topicId)?.position ?? 0)
  return (
    <section className="wall-topic">
      <ColumnHeading title={t('Discussing')} />
      <StickyNote seed={colorSeedOf({ position })}>
        <WallTitle title={title} />
      </StickyNote>
      {round ? (
        <div className="wall-vote-place">
          <ThumbVoteCard round={round} />
        </div>
      ) : (
        <div className="wall-cup">
          <TopicTimer current={current} />
        </div>
      )}
      <p className="wall-topic-hands">
        <RaisedHands count={hands} />
      </p>
    </section>
  )
}

/** The topic that just ended takes the middle. Before the first one, an empty cup does. */
function BetweenTopicsOnWall({
  ended,
  lines,
}: {
  ended: TopicView | undefined
  lines: readonly LineView[]
}): ReactNode {
  const people = useBoard((state) => state.view.tables?.[(state.table ?? 1) - 1]?.people ?? peopleHereOf(state))
  if (ended)
    return (
      <AutoFitPages heading={<ColumnHeading title={t('Just discussed')} />} className="wall-list wall-just-discussed">
        <DiscussedNote as="div" topic={ended} lines={lines} asks />
        <div className="wall-up-next">
          <NextTopicOnWall />
        </div>
      </AutoFitPages>
    )

  return (
    <section className="wall-topic">
      <NextTopicOnWall>
        <div className="wall-cup">
          <EmptyCup total={people} filled={people} />
        </div>
      </NextTopicOnWall>
    </section>
  )
}

/** Shows the same next topic as the participants' boards. If a table's queue is empty, the topic is another table's. */
function NextTopicOnWall({ children }: { children?: ReactNode }): ReactNode {
  const next = useBoard(nextTopicOf)
  const from = useBoard(({ view }) =>
    next?.elsewhere ? t('From {tableName}', { tableName: tableLabelOf(view, next.elsewhere) }) : null,
  )
  const hasUnfinished = useBoard(({ view }) =>
    view.topics.some(({ status }) => status === 'discussing' || status === 'parked'),
  )
  return (
    <>
      {next ? <ColumnHeading title={t('Up next')} /> : <span />}
      <WallTitle title={next?.title ?? (hasUnfinished ? t('No topics are left.') : t('We’ve covered everything.'))} />
      {children}
      <p className="wall-word">{from ?? (next?.introduced ? t('Someone will introduce it.') : null)}</p>
    </>
  )
}

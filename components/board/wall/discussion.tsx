'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { nextTopicOf } from '#components/board/live/stage-topics.ts'
import { currentThumbVoteOf } from '#components/board/live/thumb-vote-state.ts'
import { TopicTimer } from '#components/board/stage/timer.tsx'
import type { MeetingEnd } from '#components/board/stage/use-event-end.ts'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { EmptyCup } from '#components/ui/timer-cup.tsx'
import { tableLabelOf } from '#lib/board/view/single-table-view'
import { t } from '#lib/translation/t'
import { RaisedHands } from './raised-hands.tsx'
import { LatestTakeaways, latestTakeaways, useBoardViewWithNotes } from './takeaways.tsx'
import { ThumbVote } from './thumb-vote.tsx'
import { WallTitle } from './title.tsx'
import { ColumnHeading, DiscussedColumn, ToDiscussColumn } from './topic-columns.tsx'

type Props = { event: MeetingEnd; join: ReactNode; table: number | undefined }

/** The wall during the discussion: To discuss, Discussing and Discussed. A thumb vote replaces all three columns. */
export function DiscussionWall({ event, join, table }: Props): ReactNode {
  const current = useBoard(({ view }) => view.current)
  const title = useBoard(({ view, index }) => index.topics.get(view.current?.topicId ?? '')?.title ?? '')
  const round = useBoard(currentThumbVoteOf)
  const hands = useBoard(({ view }) => view.counts.hands)
  const notes = useBoardViewWithNotes()
  const position = useBoard(({ index }) => index.topics.get(current?.topicId ?? '')?.position ?? 0)
  if (round) return <ThumbVote round={round} title={title} />
  const takeaways = notes ? latestTakeaways(notes, table) : []
  return (
    <div className="wall-body wall-discussion">
      <div className="wall-side">
        <ToDiscussColumn event={event} compact={join !== null} />
        {join}
      </div>
      <section className="wall-topic">
        {current ? (
          <>
            <ColumnHeading title={t('Discussing')} />
            <StickyNote seed={colorSeedOf({ position })}>
              <WallTitle title={title} />
            </StickyNote>
            <div className="wall-cup">
              <TopicTimer current={current} />
            </div>
            <p className="wall-topic-hands">
              <RaisedHands count={hands} />
            </p>
          </>
        ) : (
          <NextTopicOnWall />
        )}
      </section>
      <div className="wall-side">
        <DiscussedColumn compact={takeaways.length > 0} />
        <LatestTakeaways takeaways={takeaways} />
      </div>
    </div>
  )
}

/** Shows the same next topic as the participants' boards. If a table's queue is empty, the topic is another table's. */
function NextTopicOnWall(): ReactNode {
  const next = useBoard(nextTopicOf)
  const from = useBoard(({ view }) =>
    next?.elsewhere ? t('From {tableName}', { tableName: tableLabelOf(view, next.elsewhere) }) : null,
  )
  const othersTalk = useBoard(({ view }) => view.topics.some(({ status }) => status === 'discussing'))
  const people = useBoard(({ view, table, present }) => view.tables?.[(table ?? 1) - 1]?.people ?? present)
  return (
    <>
      <ColumnHeading title={t('Up next')} />
      <WallTitle title={next?.title ?? (othersTalk ? t('No topics are left.') : t('We’ve covered everything.'))} />
      <div className="wall-cup">
        <EmptyCup total={people} filled={people} />
      </div>
      <p className="wall-word">{from ?? (next?.introduced ? t('Someone will introduce it.') : null)}</p>
    </>
  )
}

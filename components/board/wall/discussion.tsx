'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { topicsLeftToDiscussOf } from '#components/board/live/topics-left-to-discuss.ts'
import { TopicTimer } from '#components/board/stage/timer.tsx'
import type { MeetingEnd } from '#components/board/stage/use-event-end.ts'
import { EmptyCupDrawing } from '#components/ui/empty-state.tsx'
import { formatCount } from '#lib/wording'
import { HowToJoin } from './how-to-join.tsx'
import { LatestTakeaways, latestTakeaways, PrivateNotesHint, useBoardViewWithNotes } from './takeaways.tsx'
import { ThumbVote } from './thumb-vote.tsx'
import { WallTitle } from './title.tsx'
import { WallTopicQueue } from './wall-topic-queue.tsx'

type Props = { event: MeetingEnd; address: string; table: number | undefined }

/** The wall during the discussion: the topic, its timer and the next topics. A thumb vote replaces all of it. */
export function DiscussionWall({ event, address, table }: Props): ReactNode {
  const current = useBoard(({ view }) => view.current)
  const title = useBoard(({ view, index }) => index.topics.get(view.current?.topicId ?? '')?.title ?? '')
  const round = useBoard(({ view }) => (view.round?.id === view.current?.roundId ? view.round : null))
  const hands = useBoard(({ view }) => view.counts.hands)
  const notes = useBoardViewWithNotes()
  if (round) return <ThumbVote round={round} title={title} />
  const takeaways = notes ? latestTakeaways(notes, table) : []
  return (
    <div className="wall-body wall-discussion">
      <section className="wall-topic">
        {current ? (
          <>
            <WallTitle title={title} />
            <div className="wall-cup">
              <TopicTimer current={current} />
            </div>
            <p className="wall-word">{hands > 0 ? `${formatCount(hands, 'hand')} raised.` : null}</p>
          </>
        ) : (
          <NextTopicOnWall table={table} />
        )}
      </section>
      <div className="wall-side">
        <WallTopicQueue event={event} short={takeaways.length > 0} />
        <LatestTakeaways takeaways={takeaways} />
        {notes?.notesWithheld ? <PrivateNotesHint /> : null}
        <HowToJoin address={address} table={table} />
      </div>
    </div>
  )
}

/** Shows the next topic on the projector, except on a single table's, which would reveal where the author sits. */
function NextTopicOnWall({ table }: Pick<Props, 'table'>): ReactNode {
  const next = useBoard(({ view }) => topicsLeftToDiscussOf(view)[0])
  const title = !next ? 'We’ve covered everything.' : table ? 'Choose your next topic.' : next.title
  return (
    <>
      <WallTitle title={title} />
      <div className="wall-cup">
        <EmptyCupDrawing />
      </div>
      <p className="wall-word">
        {next && !table ? `Up next${next.introduced ? '. Someone will introduce it.' : ''}` : null}
      </p>
    </>
  )
}

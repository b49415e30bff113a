'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { topicsLeftToDiscussOf } from '#components/board/live/topics-left-to-discuss.ts'
import { PhaseTimerCup, VotingProgressCup } from '#components/board/stage/phase-progress.tsx'
import { votingProgressOf } from '#components/board/voting/voting-progress.tsx'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { cx } from '#components/ui/cx.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { isHiddenUntilVoting } from '#lib/board/model/state'
import { formatCount } from '#lib/wording'
import { AutoFitPages } from './auto-fit-pages.tsx'
import { HowToJoin } from './how-to-join.tsx'

/** The wall (projector view) while people propose and vote. It shows every topic as a sticky note. */
export function ProposeAndVoteWall({ address, table }: { address: string; table: number | undefined }): ReactNode {
  const voting = useBoard(({ view }) => view.voting && view.stage === 'running')
  const secret = useBoard(({ view }) => isHiddenUntilVoting(view))
  const split = useBoard(({ view }) => view.tables !== undefined)
  const topics = useBoard(
    ({ view }) => topicsLeftToDiscussOf(view).filter((topic) => !isHiddenUntilVoting(view, topic)),
    haveSameItems,
  )
  const heading = (
    <div>
      <h2 className="heading-tight wall-title">{voting ? 'Time to vote.' : 'What should we talk about?'}</h2>
      {secret ? <p className="wall-word">You’ll see each other’s topics when voting starts.</p> : null}
      {split && !table ? <p className="wall-request">Choose your table on your phone.</p> : null}
    </div>
  )
  return (
    <div className={cx('wall-body wall-choosing', topics.length === 0 && 'empty')}>
      <AutoFitPages heading={heading} className="wall-notes">
        {topics.length > 0 ? (
          <ul aria-label="Topics">
            {topics.map(({ id, title, votes }) => (
              <StickyNote key={id} as="li" seed={id}>
                <p dir="auto" className="heading text-wrap">
                  {title}
                </p>
                {votes ? <CountDots filled={votes} label={formatCount(votes, 'vote')} /> : null}
              </StickyNote>
            ))}
          </ul>
        ) : null}
      </AutoFitPages>
      <div className="wall-side">
        <WallProgress voting={voting} />
        <HowToJoin address={address} table={table} />
      </div>
    </div>
  )
}

function WallProgress({ voting }: { voting: boolean }): ReactNode {
  const topics = useBoard((state) => topicsLeftToDiscussOf(state.view).length)
  const done = useBoard((state) => votingProgressOf(state).done)
  const people = useBoard((state) => votingProgressOf(state).people)
  const votesEach = useBoard((state) => state.view.settings.votesEach)
  const clock = useBoard((state) => state.view.clock)
  return (
    <div className="wall-progress">
      {clock || voting ? (
        <div className="wall-cup">
          {clock ? (
            <PhaseTimerCup
              key={clock.id}
              className="board-cup"
              clock={clock}
              people={people}
              done={voting ? done : 0}
            />
          ) : (
            <VotingProgressCup className="board-cup" people={people} done={done} />
          )}
        </div>
      ) : null}
      <p>
        {voting
          ? `${done} of ${people} done voting. Everyone has ${formatCount(votesEach, 'vote')}.`
          : topics === 0
            ? 'No topics yet. Propose the first one.'
            : `${formatCount(topics, 'topic')} so far. Propose yours.`}
      </p>
    </div>
  )
}

'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { Pips } from '#components/ui/pips.tsx'
import { isSecret } from '#lib/board/model/state'
import { counted } from '#lib/wording'
import { sameItems } from '../live/index.ts'
import { waitingIn } from '../live/waiting.ts'
import { byHand } from '../live/words.ts'
import { type MeetingEnd, useFinishLine, useUntil } from '../stage/use-finish-line.ts'

/** How many topics fit beside the cup, large enough to be read from the last row, and how many without it. */
const besideCup = 4
const aboveTakeaways = 2
const alone = 12
/** With more topics than this, the list has two columns. */
const oneColumn = 6

/** The next topics that there is time for; before the discussion, the topics on the board. */
export function WallQueue({ event, takeaways = 0 }: { event: MeetingEnd; takeaways?: number }): ReactNode {
  const phase = useBoard((state) => state.view.phase)
  const nextIsOnStage = useBoard((state) => state.view.phase === 'discussing' && state.view.current === null)
  const waiting = useBoard((state) => waitingIn(state.view).filter((topic) => !isSecret(state.view, topic)), sameItems)
  const until = useUntil(event)
  const line = useFinishLine(until)
  const fits = phase === 'discussing' && line ? line.fits.length : waiting.length
  const shown = phase !== 'discussing' ? alone : takeaways > 0 ? aboveTakeaways : besideCup
  const from = nextIsOnStage ? 1 : 0
  const topics = waiting.slice(from, Math.max(from, fits))
  if (phase === 'closed' || waiting.length <= from) return null
  const more = Math.max(0, topics.length - shown)
  const late = waiting.length - from - topics.length
  const rest = [more > 0 && `And ${more} more`, late > 0 && `Probably no time for ${late} more`].filter(Boolean)
  const title = phase !== 'discussing' ? 'On the board' : nextIsOnStage ? 'After that' : 'Up next'
  return (
    <section aria-label={phase === 'discussing' ? title : 'Topics'} className="wall-queue">
      <h2 className="wall-label">
        {title}
        {waiting.some(({ placed }) => placed) ? byHand : ''}
      </h2>
      <ol className={topics.length > oneColumn && phase !== 'discussing' ? 'two-columns' : undefined}>
        {topics.slice(0, shown).map(({ id, title, votes }) => (
          <li key={id}>
            <span dir="auto">{title}</span>
            {votes ? <Pips filled={votes} label={counted(votes, 'vote')} /> : null}
          </li>
        ))}
      </ol>
      {rest.length > 0 ? <p className="wall-label">{rest.join(' · ')}</p> : null}
    </section>
  )
}

'use client'

import { type ReactNode, useEffect } from 'react'
import { BoardProvider, useBoard } from '#components/board/live/context.tsx'
import { ConnectionSign } from '#components/board/parts/connection-sign.tsx'
import { NotStarted } from '#components/board/parts/not-started.tsx'
import { ClockCup, DoneCup } from '#components/board/stage/clock.tsx'
import { DiscussedRing } from '#components/board/stage/discussed-ring.tsx'
import { HourFact } from '#components/board/stage/hour-fact.tsx'
import { BoardTimer } from '#components/board/stage/timer.tsx'
import { progressOf } from '#components/board/voting/voting-progress.tsx'
import { WallQueue } from '#components/board/wall/queue.tsx'
import { useTakeaways, WallTakeaways } from '#components/board/wall/takeaways.tsx'
import { WallTitle } from '#components/board/wall/title.tsx'
import { contentId } from '#components/layout/skip-link.tsx'
import { EmptyCup } from '#components/ui/empty.tsx'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { QrCode } from '#components/ui/qr-code.tsx'
import { isSecret } from '#lib/board/model/state'
import { formatTime } from '#lib/date-format'
import { counted } from '#lib/wording'
import { cx } from '../../ui/cx.ts'
import type { FirstSight } from '../live/live-board.ts'
import { answeredText, resultText } from '../live/round-words.ts'
import { keepScreenOn } from '../live/screen-on.ts'
import { waitingIn } from '../live/waiting.ts'
import { thumbs, withoutScheme } from '../live/words.ts'
import { useMinute } from '../stage/use-countdown.ts'
import { type MeetingEnd, useMeeting } from '../stage/use-finish-line.ts'

export type WallEvent = MeetingEnd & { title: string; startsAt: string; next?: { when: string } | null }

/** The board for a projector: large, with nothing to click and nothing private. */
export function WallScreen({
  first,
  event,
  address,
}: {
  first: FirstSight
  event: WallEvent
  address: string
}): ReactNode {
  useEffect(keepScreenOn, [])
  return (
    <BoardProvider first={first}>
      <Wall event={event} address={address} />
    </BoardProvider>
  )
}

function Wall({ event: first, address }: { event: WallEvent; address: string }): ReactNode {
  const phase = useBoard((state) => state.view.phase)
  const takeaways = useTakeaways()
  const choosing = phase === 'collecting' || phase === 'voting'
  const event = useMeeting(first)
  return (
    <main id={contentId} className={cx('wall speckled', choosing && 'choosing', phase === 'closed' && 'after')}>
      <header className="wall-head wall-label">
        <h1 dir="auto">{event.title}</h1>
        <span>
          <HourFact event={event} />
          <WallClock timeZone={event.timeZone} />
          <ConnectionSign />
        </span>
      </header>
      <NotStarted />
      {choosing ? (
        <Choosing event={event} />
      ) : (
        <section className="wall-topic">
          <OnTheWall event={event} />
        </section>
      )}
      <aside className="wall-side">
        {choosing ? <Progress /> : <WallQueue event={event} takeaways={takeaways.length} />}
        {phase === 'discussing' ? <WallTakeaways takeaways={takeaways} /> : null}
        {phase === 'closed' && event.next ? <NextDate when={event.next.when} /> : null}
        <HowToJoin address={address} />
      </aside>
    </main>
  )
}

/** The current topic with its cup, the next one, or what to do now. */
function OnTheWall({ event }: { event: WallEvent }): ReactNode {
  const current = useBoard((state) => state.view.current)
  const phase = useBoard((state) => state.view.phase)
  const topic = useBoard((state) => state.index.topics.get(state.view.current?.topicId ?? ''))
  if (phase === 'closed') return <TheHour event={event} />
  if (current && topic)
    return (
      <>
        <WallTitle title={topic.title} />
        <div className="wall-cup">
          <BoardTimer current={current} />
        </div>
        <Answers />
      </>
    )
  return <UpNext />
}

/** Below the cup: the thumb vote, with its counts once it is closed, and the raised hands. */
function Answers(): ReactNode {
  const view = useBoard((state) => state.view)
  const round = view.round?.id === view.current?.roundId ? view.round : null
  const { hands } = view.counts
  const tally = round && !round.open && round.thumbs > 0 ? round.tally : null
  const vote = round && (round.open ? `Another sip? ${answeredText(round)}.` : `${resultText(round, view)}.`)
  return (
    <div className="wall-word">
      <p>{[vote, hands > 0 && `${counted(hands, 'hand')} raised.`].filter(Boolean).join(' ')}</p>
      {tally ? (
        <p>{thumbs.map(({ value, sign, word }) => `${sign} ${tally[value]} ${word.toLowerCase()}`).join(' · ')}</p>
      ) : null}
    </div>
  )
}

function UpNext(): ReactNode {
  const next = useBoard((state) => state.view.topics.find(({ status, hidden }) => status === 'open' && !hidden))
  return (
    <>
      <WallTitle title={next?.title ?? 'We’ve covered everything.'} />
      <div className="wall-cup">
        <EmptyCup />
      </div>
      <p className="wall-word">
        {next ? 'Up next' : ''}
        {next?.introduced ? '. Someone will introduce it.' : ''}
      </p>
    </>
  )
}

/** While people propose and vote: the topics, large. */
function Choosing({ event }: { event: WallEvent }): ReactNode {
  const voting = useBoard(({ view }) => view.voting && view.stage === 'running')
  const secret = useBoard(({ view }) => isSecret(view))
  return (
    <section className="wall-topics">
      <h2 className="heading-tight wall-title">{voting ? 'Time to vote.' : 'What should we talk about?'}</h2>
      {secret ? <p className="wall-word">You’ll see each other’s topics when voting starts.</p> : null}
      <WallQueue event={event} />
    </section>
  )
}

/** The timer for proposing or voting, if there is one, and how many people are done. */
function Progress(): ReactNode {
  const topics = useBoard((state) => waitingIn(state.view).length)
  const voting = useBoard(({ view }) => view.voting && view.stage === 'running')
  const done = useBoard((state) => progressOf(state).done)
  const people = useBoard((state) => progressOf(state).people)
  const votesEach = useBoard((state) => state.view.settings.votesEach)
  const clock = useBoard((state) => state.view.clock)
  return (
    <div className="wall-progress">
      {clock || voting ? (
        <div className="wall-cup">
          {clock ? (
            <ClockCup key={clock.id} className="board-cup" clock={clock} people={people} done={voting ? done : 0} />
          ) : (
            <DoneCup className="board-cup" people={people} done={done} />
          )}
        </div>
      ) : null}
      <p className="wall-word">
        {voting
          ? `${done} of ${people} done voting. Everyone has ${counted(votesEach, 'vote')}.`
          : topics === 0
            ? 'No topics yet. Propose the first one.'
            : `${counted(topics, 'topic')} so far. Propose yours.`}
      </p>
    </div>
  )
}

function TheHour({ event }: { event: WallEvent }): ReactNode {
  return (
    <>
      <h2 className="heading-tight wall-title">Thank you for coming.</h2>
      <DiscussedRing event={event} />
    </>
  )
}

function NextDate({ when }: { when: string }): ReactNode {
  return (
    <section className="wall-next">
      <h2 className="wall-label">We meet again on</h2>
      <p className="heading-tight">{when}</p>
    </section>
  )
}

function HowToJoin({ address }: { address: string }): ReactNode {
  const closed = useBoard(({ view }) => view.stage === 'closed')
  const shut = useBoard(({ view }) => view.cancelled || (view.locked && !closed))
  if (shut) return null
  const [host = '', ...rest] = withoutScheme(address).split(/(?=\/)/)
  const path = rest.join('')
  return (
    <div className="wall-join">
      <QrCode text={address} label={`QR code of ${withoutScheme(address)}`} className="wall-qr" />
      <p>
        {closed ? 'Get the notes and invitations by email' : 'Join on your phone'}
        <br />
        <strong className="wall-label wrap-anywhere">
          {host}
          <wbr />
          {path}
        </strong>
      </p>
    </div>
  )
}

function WallClock({ timeZone }: { timeZone: string }): ReactNode {
  return <time>{formatTime(new Date(useMinute()), timeZone, useHourCycle())}</time>
}

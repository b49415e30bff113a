'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { ActButton } from '#components/board/parts/act-button.tsx'
import { DetailsText } from '#components/board/parts/details-text.tsx'
import { HiddenNote, HideButton, Moderate } from '#components/board/parts/hidden.tsx'
import { Said } from '#components/board/parts/said.tsx'
import { useCloseBoard } from '#components/board/phase-bar.tsx'
import { SoundButton } from '#components/board/stage/sound-button.tsx'
import { Speakers } from '#components/board/stage/speakers.tsx'
import { RoundResult, Thumbs } from '#components/board/stage/thumbs.tsx'
import { TimeboxButtons } from '#components/board/stage/timebox-buttons.tsx'
import { BoardTimer } from '#components/board/stage/timer.tsx'
import { UndoLast } from '#components/board/stage/undo-last.tsx'
import { authorOf } from '#components/board/topics/card.tsx'
import { introOf } from '#components/board/topics/intro.tsx'
import { TopicMerged } from '#components/board/topics/merged.tsx'
import { TopicOrigin } from '#components/board/topics/origin.tsx'
import { Button } from '#components/ui/button.tsx'
import { EmptyCup } from '#components/ui/empty.tsx'
import type { Current, Timebox } from '#lib/board/model/state'
import type { TopicView } from '#lib/board/view/view'
import { counted } from '#lib/wording'
import { turnSignal } from '../live/signals.ts'
import { useSignal } from '../live/use-signal.ts'
import { byHand, clockText, lengthText, sentence } from '../live/words.ts'
import { useSecondsLeft } from './use-countdown.ts'

/** The current topic, or the next one. */
export function Stage(): ReactNode {
  const current = useBoard((state) => state.view.current)
  const topic = useBoard((state) => state.index.topics.get(state.view.current?.topicId ?? ''))
  return (
    <section aria-labelledby="stage" data-home="stage" className="card card-act stage">
      {current && topic ? <OnStage key={current.topicId} current={current} topic={topic} /> : <NextUp />}
    </section>
  )
}

function OnStage({ current, topic }: { current: Current; topic: TopicView }): ReactNode {
  const { timebox } = current
  const author = useBoard((state) => authorOf(state, topic.id))
  const intro = useBoard((state) => introOf(state, topic.id))
  const round = useBoard((state) => (state.view.round?.topicId === topic.id ? state.view.round : null))
  const moderator = useBoard((state) => state.me?.moderator === true)
  const over = useSecondsLeft(timebox) === 0 && timebox.endsAt !== null
  const facts = ['Discussing now', topic.votes !== undefined && counted(topic.votes, 'vote'), author, intro]
  return (
    <>
      <div className="stage-top speckled">
        <Moderate name={topic.title}>
          <HideButton
            what="topic"
            targetId={topic.id}
            hidden={topic.hidden === true}
            name={topic.title}
            place="board"
          />
        </Moderate>
        <p dir="auto" className="fact text-muted">
          {facts.filter(Boolean).join(' · ')}
        </p>
        <h2
          id="stage"
          tabIndex={-1}
          dir="auto"
          className={topic.hidden ? 'stage-title heading-tight hidden-words' : 'stage-title heading-tight'}
        >
          {topic.title}
        </h2>
        {topic.hidden ? <HiddenNote id={topic.id} /> : null}
        <div className={moderator ? 'stage-turn moderated' : 'stage-turn'}>
          <div className="cup-room">
            <BoardTimer current={current} />
          </div>
          {over ? (
            <Thumbs timeboxId={timebox.id} />
          ) : (
            <p className="stage-timebox text-muted">
              {timeboxText(timebox)}
              {timebox.number > 1 ? <SpentSoFar current={current} spentMs={topic.spentMs} /> : null}
              <SoundButton />
              <ScreenButton />
            </p>
          )}
          {round && !over ? <RoundResult round={round} /> : null}
          <TimeboxButtons current={current} />
        </div>
      </div>
      <Speakers topicId={topic.id} />
      <div className="stage-details">
        {topic.carried ? <TopicOrigin topic={topic} carried={topic.carried} /> : null}
        <DetailsText details={topic.details} />
        {topic.merged ? <TopicMerged intoId={topic.id} merged={topic.merged} whole /> : null}
      </div>
    </>
  )
}

/** The time spent on this topic, without pauses. */
function SpentSoFar({ current, spentMs }: { current: Current; spentMs: number }): ReactNode {
  const { timebox, clockStartedAt } = current
  const left = useSecondsLeft(timebox) * 1000
  const running = timebox.endsAt === null || clockStartedAt === null ? 0 : timebox.endsAt - clockStartedAt - left
  return ` · ${clockText(spentMs + Math.max(0, running))} so far`
}

/** "5-minute timebox", "1:30 extension". */
function timeboxText({ number, lengthMs }: Timebox): string {
  const length = lengthMs % 60_000 === 0 ? `${lengthMs / 60_000}-minute` : clockText(lengthMs)
  return `${length} ${number === 1 ? 'timebox' : 'extension'}`
}

/** Between two topics: shows the next one, for the moderator to start. */
function NextUp(): ReactNode {
  const next = useBoard((state) => state.view.topics.find((topic) => topic.status === 'open' && !topic.hidden))
  const intro = useBoard((state) => sentence(introOf(state, next?.id ?? '')))
  const moderator = useBoard((state) => state.me?.moderator === true)
  const anyDiscussed = useBoard((state) => state.view.topics.some((topic) => topic.status === 'discussed'))
  // Counts under the next topic would look like its own, unless they are why the last one ended.
  const round = useBoard(({ view }) => (view.round?.outcome === 'move-on' ? view.round : null))
  const minutes = useBoard((state) => state.view.settings.ladder[0] ?? 300)
  const closeBoard = useCloseBoard()
  if (!next)
    return (
      <div className="stage-top speckled">
        <EmptyCup className="w-28" />
        <h2 id="stage" tabIndex={-1} className="stage-title heading-tight">
          {anyDiscussed ? 'We’ve covered everything.' : 'No topics yet.'}
        </h2>
        <p className="text-muted">
          {anyDiscussed ? 'Still time? Propose another topic.' : 'Propose one to get started.'}
        </p>
        {anyDiscussed && moderator ? (
          <Button className="needs-script" onClick={closeBoard}>
            Close the board…
          </Button>
        ) : null}
        {round ? <RoundResult round={round} /> : null}
        <UndoLast />
      </div>
    )
  const place = 'start next'
  return (
    <div className="stage-top speckled">
      <p className="fact text-muted">
        {anyDiscussed ? 'Up next' : 'Up first'}
        {next.placed ? byHand : ''}
      </p>
      <h2 id="stage" tabIndex={-1} dir="auto" className="stage-title heading-tight">
        {next.title}
      </h2>
      {next.votes === undefined ? null : <p className="fact text-muted">{counted(next.votes, 'vote')}</p>}
      {intro ? <p className="fact text-muted">{intro}</p> : null}
      <EmptyCup className="my-3 w-32" />
      {moderator ? (
        <div className="needs-script grid justify-items-center gap-2">
          <ActButton size="large" data-key="go" place={place} order={{ type: 'start-topic', topicId: next.id }}>
            Start ({lengthText(minutes)})
          </ActButton>
          <p className="text-muted">Or pick another topic from the list.</p>
          <Said place={place} />
        </div>
      ) : (
        <p className="text-muted">The moderator will start this topic.</p>
      )}
      {round ? <RoundResult round={round} /> : null}
      <UndoLast />
    </div>
  )
}

/** Offers a phone to keep its screen on during the discussion, so that its owner sees each thumb vote. */
function ScreenButton(): ReactNode {
  const on = useSignal('screen')
  if (on === null) return null
  return (
    <Button size="small" variant="quiet" className="screen-button" onClick={() => void turnSignal('screen', !on)}>
      {on ? 'Let screen sleep' : 'Keep screen on'}
    </Button>
  )
}

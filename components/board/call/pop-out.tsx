'use client'

import { type ReactNode, useLayoutEffect } from 'react'
import { createPortal } from 'react-dom'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { phaseNames } from '#components/board/live/labels-and-formatting.ts'
import { ConnectionStatus } from '#components/board/parts/connection-status.tsx'
import { useDiscussionControls } from '#components/board/parts/on-demand-controls.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { SpeakingQueuePosition } from '#components/board/stage/discussion-action-bar.tsx'
import { RaiseHandButton, raisedHandsOf } from '#components/board/stage/raise-hand-button.tsx'
import { ThumbVotePanel } from '#components/board/stage/thumb-vote-panel.tsx'
import { TimeLeft } from '#components/board/stage/time-left.tsx'
import { useSecondsLeft } from '#components/board/stage/use-countdown.ts'
import { Button } from '#components/ui/button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { Current } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'
import { shareableTitleOf } from './due-alerts.ts'

/** The content of the pop-out window `target`: the topic, its timer, the thumbs and the buttons of the discussion. */
export function PopOut({ target }: { target: Window }): ReactNode {
  const current = useBoard(({ view }) => view.current)
  const discussing = useBoard(({ view }) => view.phase === 'discussing')
  useLayoutEffect(() => copyStylesTo(target.document), [target])
  return createPortal(
    <main className="pop-out">
      <header>
        <TimeLeft />
        <ConnectionStatus />
        <Button size="small" variant="quiet" onClick={() => window.focus()}>
          {t('Show the board')}
        </Button>
      </header>
      {current ? <RunningTopic current={current} /> : discussing ? <NextTopic /> : <ProposeOrVote />}
    </main>,
    target.document.body,
  )
}

/** The window starts as an empty document, so it needs this page's stylesheets, fonts, theme and accent color. */
function copyStylesTo(target: Document): void {
  for (const { name, value } of document.documentElement.attributes) target.documentElement.setAttribute(name, value)
  target.title = t('Board')
  for (const { href } of document.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"]'))
    target.head.append(Object.assign(target.createElement('link'), { rel: 'stylesheet', href }))
}

function RunningTopic({ current }: { current: Current }): ReactNode {
  const title = useBoard(shareableTitleOf)
  const speaker = useBoard(({ view, index, me }) => view.speakerId !== me?.id && index.people.get(view.speakerId ?? ''))
  const hands = useBoard(({ view }) => raisedHandsOf(view).length)
  const controls = useDiscussionControls()
  const { timebox, topicId } = current
  const isOver = useSecondsLeft(timebox) === 0 && timebox.endsAt !== null
  return (
    <>
      <PopOutHeading>{title || t('Hidden topic')}</PopOutHeading>
      {isOver ? (
        <ThumbVotePanel timeboxId={timebox.id} />
      ) : (
        <p className="fact text-muted">
          {speaker ? <>{tRich('{name} is speaking.', { name: <bdi>{speaker.name}</bdi> })} </> : null}
          {hands > 0 ? t('{count, plural, one {# hand} other {# hands}} raised.', { count: hands }) : null}
        </p>
      )}
      <div className="hand-bar">
        <SpeakingQueuePosition />
        <RefusalMessage place="hands" />
        {controls ? <controls.MainDiscussionButtons current={current} /> : null}
        <div className="bar-row">
          <RaiseHandButton topicId={topicId} variant={controls ? 'quiet' : 'secondary'} />
        </div>
      </div>
    </>
  )
}

function NextTopic(): ReactNode {
  const next = useBoard(({ view }) => view.topics.find(({ status, hidden }) => status === 'open' && !hidden))
  const controls = useDiscussionControls()
  if (!next) return <PopOutHeading>{t('No topics are left.')}</PopOutHeading>
  return (
    <>
      <p className="fact text-muted">{t('Up next')}</p>
      <PopOutHeading>{next.title}</PopOutHeading>
      {controls ? <controls.StartTopicButton topicId={next.id} /> : null}
    </>
  )
}

function ProposeOrVote(): ReactNode {
  const phase = useBoard(({ view }) => view.phase)
  return (
    <>
      <p className="fact text-muted">{phaseNames()[phase]}</p>
      <PopOutHeading>
        {phase === 'voting' ? t('Vote for topics on the board.') : t('Propose a topic on the board.')}
      </PopOutHeading>
    </>
  )
}

function PopOutHeading({ children }: { children: string }): ReactNode {
  return (
    <h1 dir={directionOf(children)} title={children} className="heading">
      {children}
    </h1>
  )
}

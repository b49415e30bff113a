'use client'

import type { ReactNode } from 'react'
import { setAlertEnabled } from '#components/board/live/alerts.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import {
  capitalizeFirst,
  formatMinutesSeconds,
  manualOrderSuffix,
  voteCountText,
} from '#components/board/live/labels-and-formatting.ts'
import { mayRunDiscussion } from '#components/board/live/may-run-discussion.ts'
import { hasNoTableYet } from '#components/board/live/thumb-vote-state.ts'
import { useAlertEnabled } from '#components/board/live/use-alert-enabled.ts'
import { HiddenByModeratorNotice } from '#components/board/parts/hidden-by-moderator-notice.tsx'
import { useDiscussionControls, useModeratorControls } from '#components/board/parts/on-demand-controls.ts'
import { TopicDetailsText } from '#components/board/parts/topic-details-text.tsx'
import { AuthorAvatar, bylineOf } from '#components/board/topics/card.tsx'
import { CarriedOverTopicOrigin } from '#components/board/topics/carried-over-topic-origin.tsx'
import { MergedTopics } from '#components/board/topics/merged-topics.tsx'
import { introducerTextOf } from '#components/board/topics/topic-introducer.tsx'
import { Button } from '#components/ui/button.tsx'
import { cx } from '#components/ui/cx.ts'
import { EmptyCupDrawing } from '#components/ui/empty-state.tsx'
import type { Current, Timebox } from '#lib/board/model/state'
import type { TopicView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'
import { DiscussionActionBar } from './discussion-action-bar.tsx'
import { SoundButton } from './sound-button.tsx'
import { SpeakingQueue } from './speaking-queue.tsx'
import { LastThumbVoteResult, ThumbVotePanel } from './thumb-vote-panel.tsx'
import { TopicTimer } from './timer.tsx'
import { useSecondsLeft } from './use-countdown.ts'

export function CurrentTopicPanel(): ReactNode {
  const current = useBoard((state) => state.view.current)
  const topic = useBoard((state) => state.index.topics.get(state.view.current?.topicId ?? ''))
  return (
    <section aria-labelledby="stage" data-home="stage" className="card card-act stage">
      {current && topic ? <CurrentTopic key={current.topicId} current={current} topic={topic} /> : <NextTopic />}
    </section>
  )
}

function CurrentTopic({ current, topic }: { current: Current; topic: TopicView }): ReactNode {
  const { timebox } = current
  const author = useBoard((state) => bylineOf(state, topic.id))
  const intro = useBoard((state) => introducerTextOf(state, topic.id))
  const round = useBoard((state) => (state.view.round?.topicId === topic.id ? state.view.round : null))
  const runs = useBoard(mayRunDiscussion)
  const controls = useDiscussionControls()
  const moderation = useModeratorControls()
  const over = useSecondsLeft(timebox) === 0 && timebox.endsAt !== null
  const followsTableOne = useBoard(hasNoTableYet)
  const facts = [
    followsTableOne ? t('Discussing now at table 1') : t('Discussing now'),
    topic.votes !== undefined && voteCountText(topic.votes),
    author,
    intro,
  ]
  return (
    <>
      <div className="stage-top speckled">
        {moderation ? <moderation.CurrentTopicMenu topic={topic} /> : null}
        <p className="stage-facts fact text-muted">
          <AuthorAvatar topic={topic} />
          <span dir="auto">{facts.filter(Boolean).join(' · ')}</span>
        </p>
        <h2 id="stage" tabIndex={-1} dir={directionOf(topic.title)} className={topicTitleClassOf(topic)}>
          {topic.title}
        </h2>
        {topic.hidden ? <HiddenByModeratorNotice id={topic.id} /> : null}
        <div className={runs ? 'stage-turn moderated' : 'stage-turn'}>
          <div className="cup-room">
            <TopicTimer current={current} />
          </div>
          {over ? (
            <ThumbVotePanel timeboxId={timebox.id} />
          ) : (
            <div className="stage-timebox text-muted">
              <p>
                {timeboxText(timebox)}
                {timebox.number > 1 ? <TimeSpentOnTopic current={current} spentMs={topic.spentMs} /> : null}
              </p>
              <SoundButton />
              <KeepScreenOnButton />
              {round ? <LastThumbVoteResult round={round} /> : null}
            </div>
          )}
          <SpeakingQueue topicId={topic.id} />
          <DiscussionActionBar current={current} />
        </div>
        {controls ? <controls.SecondaryDiscussionButtons current={current} /> : null}
      </div>
      <div className="stage-details">
        {topic.carried ? <CarriedOverTopicOrigin topic={topic} carried={topic.carried} /> : null}
        <TopicDetailsText details={topic.details} />
        {topic.merged ? <MergedTopics intoId={topic.id} merged={topic.merged} whole /> : null}
      </div>
    </>
  )
}

/** The CSS classes of a topic's title. A long title gets a smaller font, so that the buttons stay visible. */
function topicTitleClassOf({ title, hidden }: TopicView): string {
  return cx('stage-title heading-tight', title.length > 60 && 'long', hidden && 'hidden-words')
}

/** The time spent on this topic, without pauses. */
function TimeSpentOnTopic({ current, spentMs }: { current: Current; spentMs: number }): ReactNode {
  const { timebox, clockStartedAt } = current
  const left = useSecondsLeft(timebox) * 1000
  const running = timebox.endsAt === null || clockStartedAt === null ? 0 : timebox.endsAt - clockStartedAt - left
  return ` · ${t('{duration} so far', { duration: formatMinutesSeconds(spentMs + Math.max(0, running)) })}`
}

function timeboxText({ number, lengthMs }: Timebox): string {
  const minutes = lengthMs / 60_000
  if (Number.isInteger(minutes))
    return number === 1 ? t('{minutes}-minute timebox', { minutes }) : t('{minutes}-minute extension', { minutes })
  const duration = formatMinutesSeconds(lengthMs)
  return number === 1 ? t('{duration} timebox', { duration }) : t('{duration} extension', { duration })
}

function NextTopic(): ReactNode {
  const next = useBoard((state) => state.view.topics.find((topic) => topic.status === 'open' && !topic.hidden))
  const intro = useBoard((state) => capitalizeFirst(introducerTextOf(state, next?.id ?? '')))
  const runs = useBoard(mayRunDiscussion)
  const controls = useDiscussionControls()
  const moderation = useModeratorControls()
  const split = useBoard(({ view }) => view.tables !== undefined)
  const othersTalk = useBoard(({ view }) => view.topics.some(({ status }) => status === 'discussing'))
  const anyDiscussed = useBoard((state) => state.view.topics.some((topic) => topic.status === 'discussed'))
  // Show the last thumb vote only if its result was "move on". Any other result would seem to be about the next topic.
  const round = useBoard(({ view }) => (view.round?.outcome === 'move-on' ? view.round : null))
  if (!next)
    return (
      <div className="stage-top speckled">
        <EmptyCupDrawing className="w-28" />
        <h2 id="stage" tabIndex={-1} className="stage-title heading-tight">
          {othersTalk ? t('No topics are left.') : anyDiscussed ? t('We’ve covered everything.') : t('No topics yet.')}
        </h2>
        <p className="text-muted">
          {anyDiscussed || othersTalk ? t('Still time? Propose another topic.') : t('Propose one to get started.')}
        </p>
        {anyDiscussed && !othersTalk && moderation ? <moderation.CloseBoardButton /> : null}
        {round ? <LastThumbVoteResult round={round} /> : null}
        {controls ? <controls.StartTopicButtons topicId={undefined} /> : null}
      </div>
    )
  return (
    <div className="stage-top speckled">
      <p className="fact text-muted">
        {anyDiscussed ? t('Up next') : t('Up first')}
        {next.elsewhere
          ? ` · ${t('from table {table}', { table: next.elsewhere })}`
          : next.placed
            ? manualOrderSuffix()
            : ''}
      </p>
      <h2 id="stage" tabIndex={-1} dir={directionOf(next.title)} className={topicTitleClassOf(next)}>
        {next.title}
      </h2>
      {next.votes === undefined ? null : <p className="fact text-muted">{voteCountText(next.votes)}</p>}
      {intro ? <p className="fact text-muted">{intro}</p> : null}
      <EmptyCupDrawing className="my-3 w-32" />
      {controls ? <controls.StartTopicButtons topicId={next.id} /> : null}
      {runs ? null : (
        <p className="text-muted">
          {split
            ? t('Anyone at this table can press “Run this table” and start it.')
            : t('The moderator will start this topic.')}
        </p>
      )}
      {round ? <LastThumbVoteResult round={round} /> : null}
    </div>
  )
}

/** The "Keep screen on" toggle for phones, so that their users don't miss a thumb vote. */
function KeepScreenOnButton(): ReactNode {
  const on = useAlertEnabled('screen')
  if (on === null) return null
  return (
    <Button size="small" variant="quiet" className="screen-button" onClick={() => void setAlertEnabled('screen', !on)}>
      {on ? t('Let screen sleep') : t('Keep screen on')}
    </Button>
  )
}

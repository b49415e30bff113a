'use client'

import { type ReactNode, type RefObject, useEffect, useRef } from 'react'
import { hasSameJson } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { HiddenByModeratorNotice } from '#components/board/parts/hidden-by-moderator-notice.tsx'
import { manualOrderSuffix } from '#components/board/parts/labels-and-formatting.ts'
import { TopicDetailsText } from '#components/board/parts/topic-details-text.tsx'
import { useTableComponents } from '#components/board/tables/lazy-split-room-components.ts'
import { EndedTopicNote } from '#components/board/takeaway/ended-topic-note.tsx'
import { TopicByline, TopicMoreButton, useOpenTopicOnPress } from '#components/board/topics/card.tsx'
import { MergedTopics } from '#components/board/topics/merged-topics.tsx'
import { cx } from '#components/ui/cx.ts'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import type { TopicView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { mayRunDiscussion } from './may-run-discussion.ts'
import { SpeakingQueue } from './speaking-queue.tsx'
import { hasDiscussedTopic, nextTopicOf } from './stage-topics.ts'
import { ThumbVotePanel } from './thumb-vote-panel.tsx'
import { currentThumbVoteOf, mustChooseTable } from './thumb-vote-state.ts'
import { IdleCup, TopicTimer } from './timer.tsx'

/** The café table: the topic as a sticky note, below it the cup or the thumb vote, and at its edge who is speaking. */
export function CurrentTopicPanel(): ReactNode {
  const current = useBoard(({ view }) => view.current)
  const topic = useBoard((state) => state.index.topics.get(state.view.current?.topicId ?? '') ?? nextTopicOf(state))
  return (
    <section aria-labelledby="stage" data-home="stage" className="stage">
      <div className="stage-table">
        {topic ? <StageSticky topic={topic} /> : <NoTopicLeft />}
        <CupPlace />
        <EndedTopicNote />
      </div>
      {current ? <SpeakingQueue /> : <BetweenTopics hasNext={topic !== undefined} />}
    </section>
  )
}

function upNextTextOf(state: BoardState, { elsewhere, placed }: TopicView): string {
  const text = hasDiscussedTopic(state) ? t('Up next') : t('Up first')
  if (elsewhere) return `${text} · ${t('from table {table}', { table: elsewhere })}`

  return placed ? text + manualOrderSuffix() : text
}

function StageSticky({ topic }: { topic: TopicView }): ReactNode {
  const { id, title, details, status, merged, hidden } = topic
  const upNext = useBoard((state) => (status === 'open' ? upNextTextOf(state, topic) : null))
  const openOnPress = useOpenTopicOnPress(id)
  return (
    <StickyNote seed={colorSeedOf(topic)} className="stage-note" onClick={openOnPress}>
      <p className={upNext ? 'stage-label' : 'sr-only'}>{upNext ?? t('Discussing now')}</p>
      <h2
        id="stage"
        tabIndex={-1}
        dir={directionOf(title)}
        className={cx('stage-title heading-tight', title.length > 70 && 'long', hidden && 'hidden-words')}
      >
        {title}
      </h2>
      <TopicDetailsText details={details} />
      {merged ? <MergedTopics merged={merged} /> : null}
      {hidden ? <HiddenByModeratorNotice id={id} /> : null}
      <div className="topic-meta">
        <TopicByline topic={topic} />
        <TopicMoreButton topic={topic} />
      </div>
    </StickyNote>
  )
}

function noTopicLeftTextsOf(state: BoardState): { title: string; hint: string } {
  const hint = t('Still time? Propose another topic.')
  if (state.view.topics.some(({ status }) => status === 'discussing' || status === 'parked'))
    return { title: t('No topics are left.'), hint }
  if (hasDiscussedTopic(state)) return { title: t('We’ve covered everything.'), hint }

  return { title: t('No topics yet.'), hint: t('Propose one to get started.') }
}

function NoTopicLeft(): ReactNode {
  const { title, hint } = useBoard(noTopicLeftTextsOf, hasSameJson)
  return (
    <div className="stage-empty">
      <h2 id="stage" tabIndex={-1} className="stage-title heading-tight">
        {title}
      </h2>
      <p>{hint}</p>
    </div>
  )
}

function CupPlace(): ReactNode {
  const mustChoose = useBoard(mustChooseTable)
  const tables = useTableComponents()
  const place = useReportCupInSight()
  return (
    <div ref={place} className="cup-place">
      {mustChoose && tables ? <tables.TableQuestion /> : <CupOrThumbs />}
    </div>
  )
}

export function CupOrThumbs(): ReactNode {
  const current = useBoard(({ view }) => view.current)
  const round = useBoard(currentThumbVoteOf)
  if (round) return <ThumbVotePanel key={round.id} round={round} />

  return (
    <div className="cup-room">{current ? <TopicTimer key={current.topicId} current={current} /> : <IdleCup />}</div>
  )
}

/** Tells the store whether most of the element is between the header and the bar. */
function useReportCupInSight(): RefObject<HTMLDivElement | null> {
  const { store } = useBoardLive()
  const place = useRef<HTMLDivElement>(null)

  useEffect(() => {
    if (!place.current) return

    const threshold = 0.6
    const report: IntersectionObserverCallback = (entries) =>
      store.setCupInSight((entries.at(-1)?.intersectionRatio ?? 0) >= threshold)
    const observer = new IntersectionObserver(report, { threshold, rootMargin: '-64px 0px' })
    observer.observe(place.current)
    return () => observer.disconnect()
  }, [store])

  return place
}

/** Null for a guest at the only table, whose bar says that they wait for the moderator. */
function whoStartsTextOf(state: BoardState): string | null {
  if (mayRunDiscussion(state)) return t('Start when everyone’s ready, or pick another topic.')

  return state.view.tables ? t('Anyone at this table can press “Run this table” and start it.') : null
}

function BetweenTopics({ hasNext }: { hasNext: boolean }): ReactNode {
  const whoStarts = useBoard(whoStartsTextOf)
  return (
    <div className="stage-edge between-topics">
      {hasNext && whoStarts ? <p className="text-muted">{whoStarts}</p> : null}
    </div>
  )
}

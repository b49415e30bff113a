'use client'

import { type ReactNode, useEffect, useId, useState } from 'react'
import { awaitRequestOutcome, postJson } from '#components/board/live/board-http-requests.ts'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { RefusalMessage, RefusalText } from '#components/board/parts/refusal-message.tsx'
import { TopicDetailsText } from '#components/board/parts/topic-details-text.tsx'
import { mayPropose } from '#components/board/seat/people.ts'
import { BusyDots } from '#components/ui/busy-dots.tsx'
import { Button } from '#components/ui/button.tsx'
import { isSecondClick } from '#components/ui/second-click.ts'
import { countLeftOversInSight, earlierTopicKey } from '#domains/board/rules/carry-over'
import type { EarlierTopic } from '#domains/board/view/topic-origin'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { t, tIn } from '#lib/translation/t'
import { TopicHistoryText } from './carried-over-topic-origin.tsx'
import { useEarlierTopics } from './earlier-topics-context.tsx'

/** How many topics a folded list shows before "Show more". */
const foldedCount = 4

const ownFirst = (a: EarlierTopic, b: EarlierTopic) => Number(b.mine ?? false) - Number(a.mine ?? false)

/**
 * The left-over topics that the viewer can add to this board: their own first, then those with the most votes.
 * `inSight` are those that the event's page shows, and beside them the viewer's own.
 */
export function useLeftOverTopics(): { all: EarlierTopic[]; inSight: EarlierTopic[] } {
  const { store } = useBoardLive()
  const { waiting } = useEarlierTopics()
  const proposes = useBoard(mayPropose)
  const here = useBoard(
    ({ view }) => view.topics.flatMap(({ carried }) => (carried ? earlierTopicKey(carried) : [])),
    haveSameItems,
  )
  // Decided once, so that the list doesn't shrink or fold while someone is about to press a button in it.
  const [count] = useState(() =>
    countLeftOversInSight(store.get().view.topics.filter(({ hidden, secret }) => !hidden && !secret).length),
  )

  const left = proposes ? waiting.filter((topic) => !here.includes(earlierTopicKey(topic))) : []
  const inSight = count > 0 ? left.filter(({ mine }, at) => mine || at < count) : []
  return { all: left.toSorted(ownFirst), inSight: inSight.toSorted(ownFirst) }
}

/** Lists the topics that earlier events did not get to, each with a button that adds it to this board. */
export function EarlierTopics(): ReactNode {
  const { joinOnTyping: joinEarly } = useBoardLive()
  const { all, inSight } = useLeftOverTopics()
  const headId = useId()
  const [showsAll, showAll] = useState(false)
  const [isOpen, setOpen] = useState(inSight.length > 0)

  // If the viewer joined only on adding their anonymous topic, the timing would reveal them as its author.
  const offersOwnAnonymous = isOpen && all.some(({ mine, anonymous }) => mine && anonymous)
  useEffect(() => {
    if (offersOwnAnonymous) joinEarly()
  }, [offersOwnAnonymous, joinEarly])

  if (all.length === 0) return <RefusalMessage place="earlier" />

  const first = inSight.length > 0 ? inSight : all.slice(0, foldedCount)
  const shown = showsAll ? all : first
  return (
    <>
      <RefusalMessage place="earlier" />
      <details
        className="fold earlier"
        open={inSight.length > 0}
        data-home={headId}
        onToggle={(event) => setOpen(event.currentTarget.open)}
      >
        <summary id={headId}>
          {t('From earlier events')} · {all.length}
        </summary>
        <p className="text-muted">{t('Topics we never got to. Bring one up, so people can vote for it.')}</p>
        <ul className="earlier-list">
          {shown.map((topic) => (
            <EarlierTopicItem key={earlierTopicKey(topic)} topic={topic} />
          ))}
        </ul>
        {shown.length < all.length ? (
          <Button size="small" variant="quiet" className="needs-script" onClick={() => showAll(true)}>
            {t('Show {count} more', { count: all.length - shown.length })}
          </Button>
        ) : null}
      </details>
    </>
  )
}

function EarlierTopicItem({ topic }: { topic: EarlierTopic }): ReactNode {
  const { boardId: fromBoardId, topicId: fromTopicId, title, details, mine } = topic
  const { run } = useBoardLive()
  const { reload } = useEarlierTopics()
  const drops = useBoard(({ viewer, signedOut }) => viewer.moderatesEvent === true && !signedOut)
  const drop = useDrop(topic)
  const dropLabel = drop.isDropped ? t('Undo') : tIn('verb', 'Drop')
  const [asked, ask] = useState(false)
  const busy = useIsCommandPending('earlier') && asked
  const carryIn = async (): Promise<void> => {
    ask(true)
    const { ok } = await run({ type: 'carry-in', fromBoardId, fromTopicId }, 'earlier')
    ask(false)
    // The topic may have been carried to another board in the meantime, so reload the list.
    if (!ok) reload()
  }
  return (
    <li>
      <div className="earlier-text">
        <p dir={directionOf(title)} className="stayed-title">
          {drop.isDropped ? <s className="text-muted">{title}</s> : title}
        </p>
        <p className="fact text-muted wrap-anywhere">
          <TopicHistoryText origin={topic} title={title} />
          {mine && topic.anonymous ? ` · ${tIn('a topic', 'yours')}` : null}
        </p>
        <TopicDetailsText details={details} />
        <div role="alert" className="empty:hidden">
          {drop.refusal ? <RefusalText>{drop.refusal}</RefusalText> : null}
        </div>
      </div>
      <div className="earlier-buttons grid gap-1">
        {drop.isDropped ? null : (
          <Button
            size="small"
            variant="secondary"
            className="needs-script"
            aria-busy={busy}
            aria-label={mine ? t('Bring back {title}', { title }) : t('Bring up {title}', { title })}
            onClick={(event) => {
              if (!busy && !isSecondClick(event)) void carryIn()
            }}
          >
            {mine ? t('Bring it back') : t('Bring it up')}
            <BusyDots on={busy} />
          </Button>
        )}
        {drops ? (
          <Button
            size="small"
            variant="quiet"
            className="needs-script"
            aria-busy={drop.isBusy}
            aria-label={`${dropLabel}: ${title}`}
            onClick={(event) => {
              if (!drop.isBusy && !isSecondClick(event)) void drop.toggle()
            }}
          >
            {dropLabel}
            <BusyDots on={drop.isBusy} />
          </Button>
        ) : null}
      </div>
    </li>
  )
}

/** Dropping changes the earlier board, so it is no command of this one. */
function useDrop({ boardId: fromBoardId, topicId: fromTopicId }: EarlierTopic) {
  const { boardId } = useBoardLive()
  const { dropped, markDropped } = useEarlierTopics()
  const [state, setState] = useState({ isBusy: false, refusal: '' })
  const key = earlierTopicKey({ boardId: fromBoardId, topicId: fromTopicId })
  const isDropped = dropped.includes(key)

  const toggle = async (): Promise<void> => {
    setState({ isBusy: true, refusal: '' })
    const body = { action: isDropped ? 'undo' : 'drop', fromBoardId, fromTopicId }
    const done = await awaitRequestOutcome(postJson(paths.api.leftOverTopics(boardId), body))
    if (done.ok) markDropped(key, !isDropped)
    setState({ isBusy: false, refusal: done.ok ? '' : done.refusal.message })
  }
  return { ...state, isDropped, toggle }
}

'use client'

import { type ReactNode, useId, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { mayPropose } from '#components/board/live/people.ts'
import { isSecondClick, useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { TopicDetailsText } from '#components/board/parts/topic-details-text.tsx'
import { BusyDots } from '#components/ui/busy-dots.tsx'
import { Button } from '#components/ui/button.tsx'
import { earlierTopicKey } from '#lib/board/rules/carry-over'
import type { EarlierTopic } from '#lib/board/view/topic-origin'
import { t, tIn } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'
import { TopicHistoryText } from './carried-over-topic-origin.tsx'
import { useEarlierTopics } from './earlier-topics-context.tsx'

/** How many topics are shown before "Show more". The viewer's own come first, then those with the most votes. */
const initialCount = 4

/** Lists the topics that earlier events did not get to, each with a button that adds it to this board. */
export function EarlierTopics(): ReactNode {
  const { joinOnTyping: joinEarly } = useBoardLive()
  const { waiting } = useEarlierTopics()
  const headId = useId()
  const proposing = useBoard(mayPropose)
  const here = useBoard(
    ({ view }) => view.topics.flatMap(({ carried }) => (carried ? earlierTopicKey(carried) : [])),
    haveSameItems,
  )
  const empty = useBoard(({ view }) => view.topics.length === 0)
  const [opened] = useState(empty)
  const [all, showAll] = useState(false)
  const left = waiting
    .filter((topic) => !here.includes(earlierTopicKey(topic)))
    .toSorted((a, b) => Number(b.mine ?? false) - Number(a.mine ?? false))
  const shown = all ? left : left.slice(0, initialCount)
  if (!proposing || left.length === 0) return <RefusalMessage place="earlier" />
  return (
    <>
      <RefusalMessage place="earlier" />
      <details
        className="fold earlier needs-script"
        open={opened}
        data-home={headId}
        onToggle={(event) => {
          // Join as soon as the list opens. If the viewer joined only on adding their anonymous topic, the timing would
          // reveal them as its author.
          if (event.currentTarget.open && left.some(({ mine, anonymous }) => mine && anonymous)) joinEarly()
        }}
      >
        <summary id={headId}>
          {t('From earlier events')} · {left.length}
        </summary>
        <p className="text-muted">{t('Topics we never got to. Bring yours back, or bring up someone else’s.')}</p>
        <ul className="earlier-list">
          {shown.map((topic) => (
            <EarlierTopicItem key={earlierTopicKey(topic)} topic={topic} />
          ))}
        </ul>
        {shown.length < left.length ? (
          <Button size="small" variant="quiet" onClick={() => showAll(true)}>
            {t('Show {count} more', { count: left.length - shown.length })}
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
      <p dir={directionOf(title)} className="stayed-title">
        {title}
      </p>
      <p className="fact text-muted wrap-anywhere">
        <TopicHistoryText origin={topic} title={title} />
        {mine && topic.anonymous ? ` · ${tIn('a topic', 'yours')}` : null}
      </p>
      <TopicDetailsText details={details} />
      <Button
        size="small"
        variant="secondary"
        aria-busy={busy}
        aria-label={mine ? t('Bring back {title}', { title }) : t('Bring up {title}', { title })}
        onClick={(event) => {
          if (!isSecondClick(event)) void carryIn()
        }}
      >
        {mine ? t('Bring it back') : t('Bring it up')}
        <BusyDots on={busy} />
      </Button>
    </li>
  )
}

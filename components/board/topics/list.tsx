'use client'

import { Fragment, type ReactNode, use, useRef } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { manualOrderSuffix } from '#components/board/live/labels-and-formatting.ts'
import { useAfterHydration } from '#components/board/live/use-after-hydration.ts'
import { AllTopicsContext, allTopicsQuery } from '#components/board/parts/render-all-topics-context.ts'
import { cx } from '#components/ui/cx.ts'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { isHiddenUntilVoting, type TopicStatus } from '#lib/board/model/state'
import type { BoardView, TopicView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'
import { TopicCard } from './card.tsx'
import { useMyTopicsFilter } from './my-topics-filter.tsx'
import { useReorderAnimation } from './use-reorder-animation.ts'

/** The server renders this many topics, enough for a large window. The rest load after hydration, or by a link. */
const initialTopicCount = 18
/** Lists with at least this many topics use `content-visibility`, so that the browser skips off-screen cards. */
const longListLength = 60

type Props = {
  status: TopicStatus
  title: string
  aside?: ReactNode
  empty?: ReactNode
  grid?: boolean
  /** An extra list item, such as a divider. `below` is the number of topics that come before it. */
  line?: { below: number; item: ReactNode } | undefined
  /** Content to show below the topics. */
  children?: ReactNode
}

export function TopicList({ status, title, aside, empty, grid = false, line, children }: Props): ReactNode {
  const list = useRef<HTMLUListElement>(null)
  const all = useBoard(
    ({ view }) => view.topics.filter((topic) => topic.status === status && isListed(topic, view)).map(({ id }) => id),
    haveSameItems,
  )
  const [ids, chips] = useMyTopicsFilter(all, status === 'open')
  // While other people's topics are hidden, the heading shows no count, because `HiddenTopicsHint` gives it.
  const others = useBoard((state) => status === 'open' && state.view.topics.some(({ secret }) => secret))
  const placed = useBoard((state) => status === 'open' && state.view.topics.some((topic) => topic.placed))
  useReorderAnimation(list, ids)
  const opened = useAfterHydration()
  const whole = use(AllTopicsContext) || opened
  const renderedCount = whole ? ids.length : Math.min(ids.length, initialTopicCount)
  const headingId = `list-${status}`
  return (
    <section aria-labelledby={headingId} data-home={headingId} className="topic-column">
      <div className="column-head">
        <h2 id={headingId} tabIndex={-1}>
          {title}
        </h2>
        <span className="fact text-muted">
          {aside ?? (others ? null : all.length)}
          {placed ? manualOrderSuffix() : ''}
        </span>
      </div>
      {status === 'open' ? <HiddenTopicsHint /> : null}
      {chips}
      {ids.length === 0 ? <EmptyState className="py-6">{empty}</EmptyState> : null}
      <ul ref={list} className={cx('topics', grid && 'topics-grid', renderedCount >= longListLength && 'topics-many')}>
        {ids.slice(0, renderedCount).map((id, at) => (
          <Fragment key={id}>
            {line?.below === at ? line.item : null}
            <TopicCard topicId={id} />
          </Fragment>
        ))}
      </ul>
      {renderedCount < ids.length ? (
        <>
          <FirstPaintBlocker id={`below-${status}`} />
          <noscript id={`below-${status}`}>
            <p className="fact mt-4">
              <a href={`${allTopicsQuery}#${headingId}`} className="text-link">
                {t('See all {count, plural, one {# topic} other {# topics}}', { count: ids.length })}
              </a>
            </p>
          </noscript>
        </>
      ) : null}
      {children}
    </section>
  )
}

/** The list leaves out topics hidden until voting. During the discussion, other tables' topics get their own list. */
const isListed = ({ secret, elsewhere }: TopicView, { phase }: BoardView) =>
  !secret && !(elsewhere && phase === 'discussing')

/** While topics are hidden until voting starts, says how many other topics there are and who can see them. */
function HiddenTopicsHint(): ReactNode {
  const on = useBoard(({ view }) => isHiddenUntilVoting(view))
  const moderator = useBoard(({ me }) => me?.moderator === true)
  const others = useBoard(({ view }) => view.topics.filter(({ secret }) => secret).length)
  const cancelled = useBoard(({ view }) => view.cancelled)
  if (!on || cancelled) return null
  return (
    <p className="column-word text-muted">
      {moderator
        ? t('Only moderators can see all topics until voting starts.')
        : others > 0
          ? t(
              '{count, plural, one {# topic} other {# topics}} from other people. You’ll see each other’s topics when voting starts.',
              { count: others },
            )
          : t('You’ll see each other’s topics when voting starts.')}
    </p>
  )
}

/** Delays the first paint until everything before this element is parsed (HTML's `rel="expect"`), so that the list does not grow visibly. */
function FirstPaintBlocker({ id }: { id: string }): ReactNode {
  return <link rel="expect" href={`#${id}`} blocking="render" />
}

export function ParkedTopics({ grid = false }: { grid?: boolean }): ReactNode {
  const any = useBoard((state) => state.view.topics.some(({ status }) => status === 'parked'))
  return any ? <TopicList status="parked" title={t('Parked')} grid={grid} /> : null
}

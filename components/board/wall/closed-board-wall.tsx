'use client'

import { Fragment, type ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useCurrentMinute } from '#components/board/stage/use-server-time.ts'
import { cx } from '#components/ui/cx.ts'
import { tableLabelOf } from '#domains/board/view/single-table-view'
import { isClosingRoundOpen, takeawaysOf } from '#domains/board/view/takeaways'
import type { BoardView } from '#domains/board/view/view'
import type { NextEventName } from '#domains/events/feedback/view-next-event'
import { cutAtWord, directionOf } from '#lib/text/unicode'
import { t, tIn } from '#lib/translation/t'
import { FittedPages } from './auto-fit-pages.tsx'
import { DiscussedTopics } from './discussed-topics.tsx'
import { useIsOnline } from './how-to-join.tsx'
import { KeysHint } from './keys-hint.tsx'
import { discussedTopicsOf } from './topic-columns.tsx'
import { usePaging } from './use-paging.ts'
import { useBoardViewWithNotes } from './use-view-with-notes.ts'

/** One topic's takeaways, or one closing-round takeaway, which has no title or table. */
type TakeawayCard = { id: string; title?: string; table?: number | undefined; lines: { id: string; text: string }[] }

/** The takeaway cards in display order: the closing round, then the topics by table. */
function takeawayCardsOf(view: BoardView): TakeawayCard[] {
  const { closing, topics } = takeawaysOf(view)
  const tableOf = new Map(view.topics.map(({ id, table }) => [id, table]))
  const cards: TakeawayCard[] = [
    ...closing.map((line) => ({ id: line.id, lines: [line] })),
    ...topics.map(({ topicId: id, title, lines }) => ({ id, title, lines, table: tableOf.get(id) })),
  ]
  return cards.toSorted((a, b) => (a.table ?? 0) - (b.table ?? 0))
}

/** A card for each topic that a table discussed, also for those without a takeaway. */
function reportOutCardsOf(view: BoardView, table: number): TakeawayCard[] {
  const linesOf = new Map(takeawaysOf(view).topics.map(({ topicId, lines }) => [topicId, lines]))
  return discussedTopicsOf(view)
    .filter((topic) => topic.table === table)
    .map(({ id, title }) => ({ id, title, lines: linesOf.get(id) ?? [] }))
}

type Props = {
  event: { next?: (NextEventName & { when: string }) | null }
  showsFollowUp: boolean
  join: ReactNode
}

/**
 * The wall of a closed board: the takeaways (or the topics if there are none) and the next date. If the room was split,
 * the arrow keys show one table at a time.
 */
export function ClosedBoardWall({ event, showsFollowUp, join }: Props): ReactNode {
  const publicView = useBoard(({ view }) => view)
  const view = useBoardViewWithNotes() ?? publicView
  const discussed = discussedTopicsOf(view)
  const tables = [...new Set(discussed.flatMap(({ table }) => table ?? []))].sort((a, b) => a - b)
  const paging = usePaging(tables)
  const { slide: table } = paging
  const cards = table ? reportOutCardsOf(view, table) : takeawayCardsOf(view)
  const asks = isClosingRoundOpen(publicView, useCurrentMinute()) && showsFollowUp
  const online = useIsOnline()
  const closedText = publicView.cancelled ? t('This event is canceled.') : t('This board is closed.')
  const heading = table ? (
    <h2 className="heading-tight wall-title">{tableLabelOf(view, table)}</h2>
  ) : (
    <div>
      <h2 className="heading-tight wall-title">{showsFollowUp ? t('Thank you for coming.') : closedText}</h2>
      {asks ? (
        <p className="wall-request">
          {online ? t('Add your takeaway on the board.') : t('Add your takeaway on your phone.')}
        </p>
      ) : null}
    </div>
  )
  return (
    <div className={cx('wall-body wall-closed', cards.length + discussed.length === 0 && 'empty')}>
      <FittedPages key={table} paging={paging} heading={heading} className={table ? 'wall-notes report' : 'wall-notes'}>
        {cards.length > 0 ? (
          <TakeawayCards cards={cards} view={view} />
        ) : (
          <DiscussedTopics topics={discussed} view={view} />
        )}
      </FittedPages>
      <div className="wall-side">
        {event.next && showsFollowUp ? (
          <section className="wall-next">
            <NextHeading {...event.next} />
            <NextDate when={event.next.when} />
          </section>
        ) : null}
        {join}
      </div>
      <KeysHint paging={paging} oneAtATime={tables.length > 0 ? 'table' : null} />
    </div>
  )
}

function NextHeading({ title, isSameSeries }: NextEventName): ReactNode {
  if (isSameSeries) return <h2>{tIn('heading above a date', 'We meet again on')}</h2>

  return (
    <h2 className="wrap-anywhere">
      {t('Next event')} <bdi className="block">{cutAtWord(title, 50)}</bdi>
    </h2>
  )
}

/** Breaks its lines at the commas, so that the day stays with its month. */
function NextDate({ when }: { when: string }): ReactNode {
  return (
    <p className="heading">
      {when.split(/(?<=,) /).map((part) => (
        <Fragment key={part}>
          <span className="inline-block">{part}</span>{' '}
        </Fragment>
      ))}
    </p>
  )
}

function TakeawayCards({ cards, view }: { cards: readonly TakeawayCard[]; view: BoardView }): ReactNode {
  return (
    <ul aria-label={t('Takeaways')}>
      {cards.map(({ id, title, table, lines }) => (
        <li key={id} className="wall-takeaway">
          {title ? (
            <h3>
              {table ? <strong className="wall-table">{tableLabelOf(view, table)}</strong> : null}{' '}
              <bdi dir={directionOf(title)}>{title}</bdi>
            </h3>
          ) : null}
          {lines.map((line) => (
            <p key={line.id} dir={directionOf(line.text)}>
              {line.text}
            </p>
          ))}
        </li>
      ))}
    </ul>
  )
}

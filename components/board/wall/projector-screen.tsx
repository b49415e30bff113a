'use client'

import { lazy, type ReactNode, useEffect } from 'react'
import { keepScreenOn } from '#components/board/call/screen-wake-lock.ts'
import { BoardProvider, useBoard } from '#components/board/live/board-provider.tsx'
import type { InitialBoardState } from '#components/board/live/live-board.ts'
import { ConnectionStatus } from '#components/board/parts/connection-status.tsx'
import { ScriptsNotStartedNotice } from '#components/board/parts/scripts-not-started-notice.tsx'
import { EventTimeStatus } from '#components/board/stage/event-time-status.tsx'
import { type MeetingEnd, useLiveEvent } from '#components/board/stage/use-event-end.ts'
import { useCurrentMinute } from '#components/board/stage/use-server-time.ts'
import { contentId } from '#components/layout/skip-link.tsx'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { reachedTopicsOf } from '#domains/board/view/reached-topics'
import { tableLabelOf } from '#domains/board/view/single-table-view'
import type { NextEventName } from '#domains/events/feedback/view-next-event'
import { directionOf } from '#lib/text/unicode'
import { formatLocalTime } from '#lib/time/local-format'
import { localTimeBy, type ZoneOffsets } from '#lib/time/local-time'
import { t } from '#lib/translation/t'
import { ClosedBoardWall } from './closed-board-wall.tsx'
import { DiscussionWall } from './discussion.tsx'
import { HowToJoin, useIsOnline } from './how-to-join.tsx'
import { ProposeAndVoteWall } from './propose-and-vote.tsx'
import { useRoomCode } from './use-room-code.ts'

export type WallEvent = MeetingEnd & {
  title: string
  startsAt: string
  next?: (NextEventName & { when: string }) | null
}

/** The fallback module if the code for the table tiles cannot be loaded. */
const tilesFallback = {
  default: (_: { join: ReactNode }): ReactNode => (
    <p className="wall-word">{t('Reload this page to see the tables.')}</p>
  ),
}
// This lazy component has no Suspense boundary on purpose, so that the server renders the tiles inline.
const Tiles = lazy(() => import('./split-room-table-tiles.tsx').catch(() => tilesFallback))

type Props = {
  event: WallEvent
  /** The board's short link. Null on a practice board, which no one can join. */
  address: string | null
  /** The wall was opened from Share. */
  showsRoomLink?: boolean
  table?: number | undefined
  /** Shown at the end of the header. */
  action?: ReactNode
}

/** The board for a projector, without controls or names. With `table`, it shows that table while it exists. */
export function WallScreen({ first, ...wall }: Props & { first: InitialBoardState }): ReactNode {
  useEffect(keepScreenOn, [])
  return (
    <BoardProvider first={first} table={wall.table}>
      <Wall {...wall} />
    </BoardProvider>
  )
}

export function Wall({ event: first, address, showsRoomLink = false, table: asked, action }: Props): ReactNode {
  const phase = useBoard(({ view }) => (view.cancelled ? 'closed' : view.phase))
  const split = useBoard(({ view }) => view.tables !== undefined)
  const table = useBoard(({ view }) => view.tables?.find(({ number }) => number === asked)?.number)
  const tableLabel = useBoard(({ view }) => table && tableLabelOf(view, table))
  const event = useLiveEvent(first)
  const online = useIsOnline()
  const code = useRoomCode(showsRoomLink)
  const now = useCurrentMinute()
  // Unlike a guest's page, the wall of a canceled event has no thanks or next date, even if its board reached a topic.
  const showsFollowUp = useBoard(
    ({ view }) => !view.cancelled && (now >= Date.parse(event.startsAt) || reachedTopicsOf(view).length > 0),
  )
  // If the event was canceled, or its board was closed beforehand, there is nothing to join, and no notes to send.
  const howToJoin =
    address && (showsFollowUp || phase !== 'closed') ? <HowToJoin address={address} code={code} table={table} /> : null
  const join = online ? null : howToJoin
  return (
    <main id={contentId} className="wall speckled">
      {online ? howToJoin : null}
      <header className="wall-head">
        {tableLabel ? <strong className="wall-table">{tableLabel}</strong> : null}
        <h1 dir={directionOf(event.title)}>{event.title}</h1>
        <span>
          <span>
            <EventTimeStatus event={event} />
          </span>
          <WallTimeOfDay offsets={event.offsets} />
          <ConnectionStatus />
        </span>
        {action}
      </header>
      <ScriptsNotStartedNotice />
      {phase === 'closed' ? (
        <ClosedBoardWall event={event} showsFollowUp={showsFollowUp} join={join} />
      ) : phase !== 'discussing' ? (
        // A new `key` resets the paging, so that the wall shows all topics again when voting starts.
        <ProposeAndVoteWall key={phase} join={join} table={table} />
      ) : split && !table ? (
        <Tiles join={join} />
      ) : (
        <DiscussionWall event={event} join={join} />
      )}
    </main>
  )
}

function WallTimeOfDay({ offsets }: { offsets: ZoneOffsets }): ReactNode {
  const time = formatLocalTime(localTimeBy(offsets, new Date(useCurrentMinute())), useHourCycle())
  return <span className="text-ink">{t('Now {time}', { time })}</span>
}

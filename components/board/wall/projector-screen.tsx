'use client'

import { lazy, type ReactNode, useEffect } from 'react'
import { BoardProvider, useBoard } from '#components/board/live/board-provider.tsx'
import type { InitialBoardState } from '#components/board/live/live-board.ts'
import { keepScreenOn } from '#components/board/live/screen-wake-lock.ts'
import { ConnectionStatus } from '#components/board/parts/connection-status.tsx'
import { ScriptsNotStartedNotice } from '#components/board/parts/scripts-not-started-notice.tsx'
import { EventTimeStatus } from '#components/board/stage/event-time-status.tsx'
import { useCurrentMinute } from '#components/board/stage/use-countdown.ts'
import { type MeetingEnd, useLiveEvent } from '#components/board/stage/use-event-end.ts'
import { contentId } from '#components/layout/skip-link.tsx'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { formatTime } from '#lib/date-format'
import { ClosedBoardWall } from './closed-board-wall.tsx'
import { DiscussionWall } from './discussion.tsx'
import { ProposeAndVoteWall } from './propose-and-vote.tsx'

export type WallEvent = MeetingEnd & { title: string; startsAt: string; next?: { when: string } | null }

/** The fallback module if the code for the table tiles cannot be loaded. */
const tilesFallback = {
  default: (_: { address: string }): ReactNode => <p className="wall-word">Reload this page to see the tables.</p>,
}
// This lazy component has no Suspense boundary on purpose, so that the server renders the tiles inline.
const Tiles = lazy(() => import('./split-room-table-tiles.tsx').catch(() => tilesFallback))

type Props = { event: WallEvent; address: string; table?: number | undefined }

/** The board for a projector, without controls or names. With `table`, it shows that table while it exists. */
export function WallScreen({ first, ...wall }: Props & { first: InitialBoardState }): ReactNode {
  useEffect(keepScreenOn, [])
  return (
    <BoardProvider first={first} table={wall.table}>
      <Wall {...wall} />
    </BoardProvider>
  )
}

function Wall({ event: first, address, table: asked }: Props): ReactNode {
  const phase = useBoard(({ view }) => view.phase)
  const split = useBoard(({ view }) => view.tables !== undefined)
  const table = useBoard(({ view }) => view.tables?.find(({ number }) => number === asked)?.number)
  const event = useLiveEvent(first)
  return (
    <main id={contentId} className="wall speckled">
      <header className="wall-head">
        {table ? <strong className="wall-table">Table {table}</strong> : null}
        <h1 dir="auto">{event.title}</h1>
        <span>
          <span>
            <EventTimeStatus event={event} />
          </span>
          <WallTimeOfDay timeZone={event.timeZone} />
          <ConnectionStatus />
        </span>
      </header>
      <ScriptsNotStartedNotice />
      {phase === 'closed' ? (
        <ClosedBoardWall event={event} address={address} />
      ) : phase !== 'discussing' ? (
        <ProposeAndVoteWall address={address} table={table} />
      ) : split && !table ? (
        <Tiles address={address} />
      ) : (
        <DiscussionWall event={event} address={address} table={table} />
      )}
    </main>
  )
}

function WallTimeOfDay({ timeZone }: { timeZone: string }): ReactNode {
  return <time>{formatTime(new Date(useCurrentMinute()), timeZone, useHourCycle())}</time>
}

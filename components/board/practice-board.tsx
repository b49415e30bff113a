'use client'

import { type ReactNode, useState } from 'react'
import { createPracticeServer } from '#components/board/live/practice-server.ts'
import type { Instant, Settings } from '#lib/board/model/state'
import { newPracticeBoard, practiceModeratorId } from '#lib/board/view/practice-board-simulation'
import { privateViewOfParticipant, viewBoard } from '#lib/board/view/view'
import { paths } from '#lib/paths'
import { Board } from './board.tsx'
import type { BoardEvent } from './board-header.tsx'

const practiceMinutes = 15

type Props = {
  name: string
  settings: Settings
  /** The time when the page was rendered, which is also the start of the practice event. */
  now: Instant
  timeZone: string
  logoUrl: string | null
}

/** A board to practice on alone, with simulated people. Nothing is saved. */
export function PracticeBoard({ name, settings, now, timeZone, logoUrl }: Props): ReactNode {
  const [board] = useState(() => newPracticeBoard(name, settings, now))
  const event: BoardEvent = {
    id: practiceModeratorId,
    slug: '',
    title: 'Practice board',
    startsAt: new Date(now).toISOString(),
    endsAt: new Date(now + practiceMinutes * 60_000).toISOString(),
    timeZone,
    hasTime: true,
    hasNotes: false,
    joinAddress: null,
    logoUrl,
  }
  const viewer = { member: { id: practiceModeratorId, name }, moderator: true, going: true }
  const first = {
    boardId: practiceModeratorId,
    now,
    present: board.participants.size,
    viewer,
    view: viewBoard(board, 'moderator'),
    me: privateViewOfParticipant(board, practiceModeratorId, true),
  }
  return <Board first={first} event={event} serve={() => createPracticeServer(board)} notice={<PracticeNotice />} />
}

function PracticeNotice(): ReactNode {
  return (
    <aside className="board-notice" aria-label="Practice">
      You’re the moderator, and everyone else is simulated. Timers run five times as fast, and nothing is saved.{' '}
      {/* A plain link, because only a full page load resets the practice board. */}
      <a href={paths.practiceBoard()}>Start over</a>
    </aside>
  )
}

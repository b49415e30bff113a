'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { createPracticeServer } from '#components/board/live/practice-server.ts'
import type { BoardEvent } from '#components/board/parts/event-context.tsx'
import { contentId } from '#components/layout/skip-link.tsx'
import type { Instant, Settings } from '#domains/board/model/state'
import { newPracticeBoard, practiceModeratorId } from '#domains/board/view/practice-board-simulation'
import { minuteMs } from '#lib/time/lengths'
import type { ZoneOffsets } from '#lib/time/local-time'
import { t } from '#lib/translation/t'
import { Board } from './board.tsx'

const practiceMinutes = 15

type WallModule = typeof import('./practice-wall.tsx')

type Props = {
  name: string
  organizer: boolean
  settings: Settings
  /** The time when the page was rendered. The practice event starts in that minute. */
  now: Instant
  timeZone: string
  offsets: ZoneOffsets
  logoUrl: string | null
  /** Rendered inside the board, whose state it can read. */
  notes: ReactNode
}

/** A board to practice on alone, with simulated people. Nothing is saved. */
export function PracticeBoard({ name, organizer, settings, now, timeZone, offsets, logoUrl, notes }: Props): ReactNode {
  const [server] = useState(() => createPracticeServer(newPracticeBoard(name, settings, now)))
  // The page shows either the board or its wall. `since` is when it last switched.
  const [{ wall, since }, setShown] = useState<{ wall?: WallModule; since: Instant }>({ since: now })
  useEffect(() => {
    // The wall's button that had the focus is gone.
    if (!wall && since !== now) document.getElementById(contentId)?.focus()
  }, [wall, since, now])

  const start = now - (now % minuteMs)
  const meeting = {
    title: t('Practice board'),
    startsAt: new Date(start).toISOString(),
    endsAt: new Date(start + practiceMinutes * minuteMs).toISOString(),
    timeZone,
    offsets,
    hasTime: true,
    hasNotes: false,
  }
  const showPracticeWall = async () => setShown({ wall: await import('./practice-wall.tsx'), since: Date.now() })
  const event: BoardEvent = {
    id: practiceModeratorId,
    slug: '',
    ...meeting,
    joinAddress: null,
    logoUrl,
    showPracticeWall,
  }
  const first = { boardId: practiceModeratorId, now: since, meeting }
  if (wall)
    return (
      <wall.PracticeWall
        first={{ ...first, ...server.snapshot('public'), viewer: { member: null, moderator: false, going: false } }}
        serve={() => server.serverFor('public')}
        event={event}
        onBack={() => setShown({ since: Date.now() })}
      />
    )
  const viewer = { member: { id: practiceModeratorId, name }, moderator: true, going: true, organizer }
  return (
    <Board
      first={{ ...first, ...server.snapshot('moderator'), viewer }}
      event={event}
      serve={() => server.serverFor('moderator')}
      notice={notes}
    />
  )
}

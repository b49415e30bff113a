'use client'

import { MonitorUp } from 'lucide'
import { type ReactNode, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { createPracticeServer } from '#components/board/live/practice-server.ts'
import { createLazyModuleHook, openFailedRefusal } from '#components/board/parts/lazy-module-hook.ts'
import { Button } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Instant, Settings } from '#lib/board/model/state'
import { newPracticeBoard, practiceModeratorId } from '#lib/board/view/practice-board-simulation'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { Board } from './board.tsx'
import type { BoardEvent } from './board-header.tsx'

const minuteMs = 60_000
const practiceMinutes = 15

const usePracticeNotes = createLazyModuleHook(
  () => import('./practice-notes.tsx'),
  ({ view }) => view.phase === 'closed',
)

type WallModule = typeof import('./practice-wall.tsx')

type Props = {
  name: string
  organizer: boolean
  settings: Settings
  /** The time when the page was rendered. The practice event starts in that minute. */
  now: Instant
  timeZone: string
  logoUrl: string | null
}

/** A board to practice on alone, with simulated people. Nothing is saved. */
export function PracticeBoard({ name, organizer, settings, now, timeZone, logoUrl }: Props): ReactNode {
  const [server] = useState(() => createPracticeServer(newPracticeBoard(name, settings, now)))
  // The page shows either the board or its wall. `since` is when it last switched.
  const [{ wall, since }, setShown] = useState<{ wall?: WallModule; since: Instant }>({ since: now })
  const start = now - (now % minuteMs)
  const meeting = {
    title: t('Practice board'),
    startsAt: new Date(start).toISOString(),
    endsAt: new Date(start + practiceMinutes * minuteMs).toISOString(),
    timeZone,
    hasTime: true,
    hasNotes: false,
  }
  const event: BoardEvent = { id: practiceModeratorId, slug: '', ...meeting, joinAddress: null, logoUrl }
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
      notice={
        <PracticeNotice isBack={since !== now} onWall={(loaded) => setShown({ wall: loaded, since: Date.now() })} />
      }
    />
  )
}

function PracticeNotice({ isBack, onWall }: { isBack: boolean; onWall(wall: WallModule): void }): ReactNode {
  const { store } = useBoardLive()
  const notes = usePracticeNotes()
  const showWall = () => import('./practice-wall.tsx').then(onWall, () => store.refuse('board', openFailedRefusal()))
  return (
    <>
      <aside className="board-notice flex flex-wrap items-center gap-x-4 gap-y-1" aria-label={t('Practice')}>
        <p className="grow">
          {t('You’re the moderator, and everyone else is simulated. Timers are short, and nothing is saved.')}
        </p>
        <Button size="small" variant="secondary" className="needs-script" autoFocus={isBack} onClick={showWall}>
          <Icon of={MonitorUp} />
          {t('Show the big screen')}
        </Button>
        {/* A plain link, because only a full page load resets the practice board. */}
        <a href={paths.practiceBoard()}>{t('Start over')}</a>
      </aside>
      {notes ? <notes.PracticeNotes /> : null}
    </>
  )
}

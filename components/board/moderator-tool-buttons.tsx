'use client'

import { LayoutGrid, Settings } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { PhaseTimerMenu } from '#components/board/stage/phase-timer-menu.tsx'
import { visibleVoteCount } from '#components/board/voting/use-voting.ts'
import { Button, ButtonLink } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { paths } from '#lib/paths'
import type { BoardEvent } from './board-header.tsx'

/** The "Split into tables" button appears only if the board has more participants than this. */
const maxPeopleAtOneTable = 10

export function ModeratorToolButtons({
  event,
}: {
  event?: Pick<BoardEvent, 'slug' | 'joinAddress'> | undefined
}): ReactNode {
  const choosing = useBoard(({ view }) => view.phase === 'collecting' || view.phase === 'voting')
  const voting = useBoard((state) => state.view.voting)
  // Whether any votes were cast. Hidden votes cannot be counted here, so assume that there are some.
  const votes = useBoard((state) => state.view.votesHidden || visibleVoteCount(state) > 0)
  const before = useBoard((state) => state.view.stage === 'before')
  const split = useBoard(({ view }) => view.tables !== undefined)
  const many = useBoard(({ view }) => view.counts.people > maxPeopleAtOneTable)
  const { practice } = useBoardLive()
  const openDialog = useDialog()
  return (
    <div className="board-tools">
      {choosing ? <PhaseTimerMenu /> : null}
      {voting ? (
        <Button size="small" variant="quiet" onClick={() => openDialog({ kind: 'paper' })}>
          Enter paper votes…
        </Button>
      ) : null}
      {votes ? (
        <Button size="small" variant="quiet" className="reset-votes" onClick={() => openDialog({ kind: 'fresh' })}>
          Reset votes…
        </Button>
      ) : null}
      {split || many ? (
        <Button
          size="small"
          variant="quiet"
          className="split-tables"
          onClick={() => openDialog({ kind: 'tables', address: event?.joinAddress ?? null, slug: event?.slug ?? '' })}
        >
          <Icon of={LayoutGrid} />
          <span>{split ? 'Tables…' : 'Split into tables…'}</span>
        </Button>
      ) : null}
      <Button size="small" variant="quiet" data-key="settings" onClick={() => openDialog({ kind: 'settings' })}>
        <Icon of={Settings} />
        <span>Settings…</span>
      </Button>
      {before && !practice ? (
        <ButtonLink href={paths.practiceBoard()} size="small" variant="quiet" className="touch">
          Practice first
        </ButtonLink>
      ) : null}
    </div>
  )
}

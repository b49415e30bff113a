'use client'

import { LayoutGrid } from 'lucide'
import { type ReactNode, useRef, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { MoreMenu } from '#components/board/parts/more-menu.tsx'
import { PhaseTimerMenu } from '#components/board/stage/phase-timer-menu.tsx'
import { visibleVoteCount } from '#components/board/voting/use-voting.ts'
import { Button, ButtonLink } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import type { BoardEvent } from './board-header.tsx'

/** The "Split into tables" button appears only if the board has more participants than this. */
const maxPeopleAtOneTable = 10

const quiet = { size: 'small', variant: 'quiet' } as const

const isChoosing = ({ view }: BoardState) => view.phase === 'collecting' || view.phase === 'voting'

/** The moderator's "More" menu. With many participants, "Split into tables" also appears as a button beside it. */
export function ModeratorToolButtons({
  event,
}: {
  event?: Pick<BoardEvent, 'slug' | 'joinAddress'> | undefined
}): ReactNode {
  const choosing = useBoard(isChoosing)
  const isCrowded = useBoard(({ view }) => !view.tables && view.counts.people > maxPeopleAtOneTable)
  const [setsTimer, setSetsTimer] = useState(false)
  const tools = useRef<HTMLDivElement>(null)
  const openDialog = useDialog()
  const openTables = () => openDialog({ kind: 'tables', address: event?.joinAddress ?? null, slug: event?.slug ?? '' })
  const closeTimer = (): void => {
    setSetsTimer(false)
    tools.current?.querySelector('button')?.focus()
  }
  return (
    <>
      {isCrowded ? (
        <Button {...quiet} className="split-tables" onClick={openTables}>
          <Icon of={LayoutGrid} />
          <span>{t('Split into tables…')}</span>
        </Button>
      ) : null}
      <div ref={tools} className="board-tools">
        <MoreMenu label={t('More for this board')} labeled>
          <ToolMenuItems onSetTimer={() => setSetsTimer(true)} onTables={openTables} />
        </MoreMenu>
        {/* An invisible button for the Settings keyboard shortcut, which can't click a button in a closed menu. */}
        <button
          type="button"
          className="sr-only"
          aria-hidden="true"
          tabIndex={-1}
          data-key="settings"
          onClick={() => openDialog({ kind: 'settings' })}
        />
      </div>
      {setsTimer && choosing ? <PhaseTimerMenu onClose={closeTimer} /> : null}
    </>
  )
}

export function ToolMenuItems({ onSetTimer, onTables }: { onSetTimer: () => void; onTables: () => void }): ReactNode {
  const choosing = useBoard(isChoosing)
  const clockId = useBoard((state) => state.view.clock?.id)
  const voting = useBoard((state) => state.view.voting)
  // Whether any votes were cast. Hidden votes cannot be counted here, so assume that there are some.
  const votes = useBoard((state) => state.view.votesHidden || visibleVoteCount(state) > 0)
  const before = useBoard((state) => state.view.stage === 'before')
  const { practice } = useBoardLive()
  const openDialog = useDialog()
  return (
    <>
      {choosing ? (
        <Button {...quiet} onClick={onSetTimer}>
          {clockId ? t('Change timer…') : t('Set a timer…')}
        </Button>
      ) : null}
      {choosing && clockId ? (
        <CommandButton {...quiet} place="phase" command={{ type: 'stop-clock', clockId }}>
          {t('Stop timer')}
        </CommandButton>
      ) : null}
      {voting ? (
        <Button {...quiet} onClick={() => openDialog({ kind: 'paper' })}>
          {t('Enter paper votes…')}
        </Button>
      ) : null}
      {votes ? (
        <Button {...quiet} onClick={() => openDialog({ kind: 'fresh' })}>
          {t('Reset votes…')}
        </Button>
      ) : null}
      <Button {...quiet} onClick={onTables}>
        {t('Tables…')}
      </Button>
      <Button {...quiet} onClick={() => openDialog({ kind: 'settings' })}>
        {t('Settings…')}
      </Button>
      {before && !practice ? (
        <ButtonLink href={paths.practiceBoard()} {...quiet}>
          {t('Practice first')}
        </ButtonLink>
      ) : null}
    </>
  )
}

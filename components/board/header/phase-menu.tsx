'use client'

import { ChevronDown, Circle, CircleCheck, Flag, RotateCcw } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { Dropdown } from '#components/board/parts/dropdown.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { phaseNames } from '#components/board/parts/labels-and-formatting.ts'
import { ActionItem, CommandItem, DialogItem } from '#components/board/parts/menu-items.tsx'
import { mayReopen } from '#components/board/seat/people.ts'
import { useTimeHasCome } from '#components/board/stage/use-server-time.ts'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

export function PhaseMenu({ label }: { label: ReactNode }): ReactNode {
  return (
    <Dropdown
      side="below"
      buttonClassName="pill"
      label={
        <>
          {label}
          <Icon of={ChevronDown} />
        </>
      }
    >
      <PhaseItems />
    </Dropdown>
  )
}

/** The moderator's menu items that switch the board between collecting, voting and discussing, or close it. */
export function PhaseItems(): ReactNode {
  const phase = useBoard(({ view }) => view.phase)
  if (phase === 'closed') return <ReopenItem />

  return (
    <>
      {(['collecting', 'voting', 'discussing'] as const).map((to) => (
        <ActionItem
          key={to}
          action={`phase-${to}`}
          icon={phase === to ? CircleCheck : Circle}
          aria-pressed={phase === to}
        >
          {phaseNames()[to]}
        </ActionItem>
      ))}
      <DialogItem icon={Flag} dialog={{ kind: 'close' }}>
        {t('Closing round…')}
      </DialogItem>
    </>
  )
}

function ReopenItem(): ReactNode {
  const { hasNotes, startsAt, endsAt } = useBoardEvent()
  const hasEnded = useTimeHasCome(Date.parse(endsAt))
  // Closing a board before the start doesn't end its event.
  const endedEvent = useBoard(({ view }) => (view.closedAt ?? 0) >= Date.parse(startsAt))
  if (!useBoard(mayReopen)) return null

  return (
    <>
      <CommandItem icon={RotateCcw} command={{ type: 'reopen' }}>
        {t('Reopen the board')}
      </CommandItem>
      {hasNotes && !hasEnded ? (
        <p className="menu-hint">
          {endedEvent
            ? t('The notes stay published, but the event is on again and takes RSVPs.')
            : t('The notes stay published.')}
        </p>
      ) : null}
    </>
  )
}

'use client'

import {
  Bell,
  CircleHelp,
  ClipboardList,
  Eraser,
  GraduationCap,
  History,
  Keyboard,
  LayoutGrid,
  PictureInPicture2,
  RotateCcw,
  Share,
  SlidersHorizontal,
  Timer,
  TimerOff,
  UserCog,
} from 'lucide'
import type { ReactNode } from 'react'
import { JoinCallButton } from '#components/board/call/join-call-button.tsx'
import { usePopOut } from '#components/board/call/pop-out-provider.tsx'
import { ExportLinks } from '#components/board/closing/export-links.tsx'
import { PhaseItems } from '#components/board/header/phase-menu.tsx'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { CommandItem, DialogItem, MenuItem } from '#components/board/parts/menu-items.tsx'
import { useMayStartOver } from '#components/board/parts/use-may-start-over.ts'
import { isModerator, isOnBoard, mayTakeOver, takesChanges } from '#components/board/seat/people.ts'
import { visibleVoteCount } from '#components/board/voting/use-voting.ts'
import { Icon } from '#components/ui/icon.tsx'
import { votingHasEnded } from '#domains/board/model/state'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** Everything that isn't needed in every meeting. */
export function BoardMenu(): ReactNode {
  const { practice } = useBoardLive()
  const isOpen = useBoard(takesChanges)
  const moderator = useBoard((state) => isModerator(state) && !state.view.cancelled)
  const hasLog = useBoard(({ view }) => view.acts.length > 0)
  const mayStartOver = useMayStartOver()
  return (
    <>
      {moderator ? (
        <fieldset className="menu-items menu-phases" aria-label={t('Phase of the board')}>
          <PhaseItems />
        </fieldset>
      ) : null}
      {isOpen ? <MeetingItems /> : null}
      {isOpen && moderator ? <ModeratorToolItems /> : null}
      <div className="menu-items">
        {!isOpen && (moderator || practice) ? (
          <DialogItem icon={Share} dialog={{ kind: 'invite' }}>
            {t('Share')}
          </DialogItem>
        ) : null}
        {hasLog ? (
          <DialogItem icon={History} dialog={{ kind: 'log' }}>
            {t('Moderator log')}
          </DialogItem>
        ) : null}
        <DialogItem icon={Keyboard} className="not-on-phones" dialog={{ kind: 'shortcuts' }}>
          {t('Shortcuts')}
        </DialogItem>
        {moderator ? (
          // A new tab, so that the moderator stays on the board.
          <a href={paths.help('board')} target="_blank" rel="noopener" className="menu-item">
            <Icon of={CircleHelp} size={18} />
            {t('Help')}
          </a>
        ) : null}
        {mayStartOver ? (
          <DialogItem icon={Eraser} dialog={{ kind: 'start-over' }}>
            {t('Start over…')}
          </DialogItem>
        ) : null}
        <PracticeItems />
      </div>
      <ExportLinks />
    </>
  )
}

function MeetingItems(): ReactNode {
  const { callUrl, mode } = useBoardEvent()
  const popOut = usePopOut()
  const mayPopOut = useBoard((state) => state.underway && isOnBoard(state)) && (mode === 'online' || mode === 'hybrid')
  const offersTakeOver = useBoard(mayTakeOver)
  return (
    <div className="menu-items">
      <DialogItem icon={Share} dialog={{ kind: 'invite' }}>
        {t('Share')}
      </DialogItem>
      {callUrl ? <JoinCallButton url={callUrl} className="menu-item" /> : null}
      {mayPopOut ? (
        <MenuItem icon={PictureInPicture2} className="not-on-phones" onPress={popOut.toggle}>
          {popOut.isOpen ? t('Close pop-out') : t('Pop out')}
        </MenuItem>
      ) : null}
      <DialogItem icon={Bell} dialog={{ kind: 'alerts' }}>
        {t('Sounds and alerts')}
      </DialogItem>
      {offersTakeOver ? (
        <CommandItem icon={UserCog} aria-label={t('Take over as moderator')} command={{ type: 'take-over' }}>
          {t('Take over')}
        </CommandItem>
      ) : null}
    </div>
  )
}

function ModeratorToolItems(): ReactNode {
  const isChoosing = useBoard(({ view }) => !votingHasEnded(view.phase))
  const clockId = useBoard(({ view }) => view.clock?.id)
  const voting = useBoard(({ view }) => view.voting)
  // Hidden votes cannot be counted here, so assume that there are some.
  const hasVotes = useBoard((state) => state.view.votesHidden || visibleVoteCount(state) > 0)
  return (
    <div className="menu-items">
      {isChoosing ? (
        <DialogItem icon={Timer} dialog={{ kind: 'phase-timer' }}>
          {clockId ? t('Change timer…') : t('Set a timer…')}
        </DialogItem>
      ) : null}
      {isChoosing && clockId ? (
        <CommandItem icon={TimerOff} command={{ type: 'stop-clock', clockId }}>
          {t('Stop timer')}
        </CommandItem>
      ) : null}
      {voting ? (
        <DialogItem icon={ClipboardList} dialog={{ kind: 'paper' }}>
          {t('Enter paper votes…')}
        </DialogItem>
      ) : null}
      {hasVotes ? (
        <DialogItem icon={RotateCcw} dialog={{ kind: 'reset-votes' }}>
          {t('Reset votes…')}
        </DialogItem>
      ) : null}
      <DialogItem icon={LayoutGrid} dialog={{ kind: 'tables' }}>
        {t('Tables…')}
      </DialogItem>
      <DialogItem icon={SlidersHorizontal} dialog={{ kind: 'settings' }}>
        {t('Settings…')}
      </DialogItem>
    </div>
  )
}

function PracticeItems(): ReactNode {
  const { practice } = useBoardLive()
  const stage = useBoard(({ view }) => view.stage)
  const moderator = useBoard(isModerator)
  if (!practice && !(moderator && stage === 'before')) return null

  return (
    // A plain link, because only a full page load resets the practice board.
    <a href={paths.practiceBoard()} className="menu-item">
      <Icon of={GraduationCap} size={18} />
      {practice ? t('Start over') : t('Practice first')}
    </a>
  )
}

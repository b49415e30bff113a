'use client'

import { Menu, Share, Users } from 'lucide'
import type { ReactNode } from 'react'
import { BoardMessage } from '#components/board/bar/message.tsx'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { ConnectionStatus } from '#components/board/parts/connection-status.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { useRunControls } from '#components/board/parts/on-demand-controls.ts'
import { isModerator, mayReopen, peopleHereOf, takesChanges } from '#components/board/seat/people.ts'
import { EventTimeStatus } from '#components/board/stage/event-time-status.tsx'
import { TimeLeft } from '#components/board/stage/time-left.tsx'
import { useTableComponents } from '#components/board/tables/lazy-split-room-components.ts'
import { Avatars } from '#components/ui/avatar.tsx'
import { CommunityLogo } from '#components/ui/community-logo.tsx'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import { Link } from '#components/ui/link.tsx'
import { LinkProgress } from '#components/ui/nav-link.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { Id, Phase } from '#domains/board/model/state'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { formatLocalUpcomingDay } from '#lib/time/local-format'
import { localTimeBy } from '#lib/time/local-time'
import { t } from '#lib/translation/t'
import { AlertsButton } from './alerts-button.tsx'
import { usePhaseName } from './use-phase-name.ts'
import { useStageTitleIsScrolledAway } from './use-stage-title-is-scrolled-away.ts'

/** Says where we are: the event or its running topic, the phase, the table and who is here. */
export function BoardHeader(): ReactNode {
  const { title } = useBoardEvent()
  const isOpen = useBoard(takesChanges)
  const moderator = useBoard(isModerator)
  const tables = useTableComponents()
  const openDialog = useDialog()
  return (
    <header className={cx('board-header', moderator && 'moderates')}>
      <div className="board-event">
        <LogoLink />
        <div className="board-name">
          <h1 dir={directionOf(title)}>{title}</h1>
          <RunningTopic />
          <Subtitle />
          <BoardMessage slot="header" />
        </div>
      </div>

      <div className="board-where">
        <PhasePill />
        {tables && isOpen ? <tables.TablePill /> : null}
        <TimeWithoutCup />
      </div>

      <div className="board-people needs-script">
        <PeopleButton />
        {isOpen ? <AlertsButton /> : null}
        {isOpen && moderator ? (
          <button type="button" className="header-button invite-button" onClick={() => openDialog({ kind: 'invite' })}>
            <Icon of={Share} size={18} />
            <span className="header-word">{t('Share')}</span>
          </button>
        ) : null}
        <button type="button" className="header-button" onClick={() => openDialog({ kind: 'menu' })}>
          <Icon of={Menu} size={18} />
          <span className="wide-word">{t('Menu')}</span>
        </button>
      </div>
    </header>
  )
}

function LogoLink(): ReactNode {
  const { slug, title, logoUrl } = useBoardEvent()
  const { practice } = useBoardLive()
  return (
    <Link
      href={practice ? paths.home() : paths.event(slug)}
      className="board-logo relative"
      aria-label={practice ? t('Home') : t('Event page: {title}', { title })}
    >
      <CommunityLogo url={logoUrl} className="h-8 lg:h-9" />
      <LinkProgress />
    </Link>
  )
}

/** Takes the title's place in a narrow window, once the stage has scrolled away. Screen readers have the stage. */
function RunningTopic(): ReactNode {
  const title = useBoard(({ view, index }) => index.topics.get(view.current?.topicId ?? '')?.title)
  const isScrolledAway = useStageTitleIsScrolledAway()
  if (!title || !isScrolledAway) return null

  return (
    <p aria-hidden="true" dir={directionOf(title)} className="header-topic heading">
      {title}
    </p>
  )
}

function Subtitle(): ReactNode {
  const event = useBoardEvent()
  const phaseName = usePhaseName()
  const { practice } = useBoardLive()
  // Before the event, the phase is left out, so that the day fits on the line.
  const isAhead = useBoard(({ view, underway }) => view.stage === 'before' && !underway)
  // A browser may spell the day differently from the server.
  const day = (
    <span suppressHydrationWarning>{formatLocalUpcomingDay(localTimeBy(event.offsets, new Date(event.startsAt)))}</span>
  )
  return (
    <p className="board-subtitle">
      <ConnectionStatus>
        <span>
          {isAhead ? null : <span className="subtitle-phase">{phaseName} · </span>}
          {practice ? t('Simulated people, nothing is saved') : <EventTimeStatus event={event} otherwise={day} />}
        </span>
      </ConnectionStatus>
    </p>
  )
}

const phaseOrder: readonly Phase[] = ['collecting', 'voting', 'discussing', 'closed']

function PhasePill(): ReactNode {
  const phase = useBoard(({ view }) => view.phase)
  const phaseName = usePhaseName()
  const maySwitch = useBoard((state) => (state.view.stage === 'closed' ? mayReopen(state) : isModerator(state)))
  const controls = useRunControls()
  const label = (
    <>
      <span aria-hidden="true" className="phase-steps">
        {phaseOrder.map((step, at) => (
          <i key={step} className={at <= phaseOrder.indexOf(phase) ? 'on' : undefined} />
        ))}
      </span>
      <span className="sr-only">{t('Phase of the board')}: </span>
      {phaseName}
    </>
  )
  return (
    <div className="board-phase">
      {controls && maySwitch ? <controls.PhaseMenu label={label} /> : <p className="pill">{label}</p>}
    </div>
  )
}

function TimeWithoutCup(): ReactNode {
  const isShown = useBoard(({ view, isCupInSight }) => view.current?.roundId === null && !isCupInSight)
  return isShown ? <TimeLeft /> : null
}

/** A few people who are here, as far as this page knows. None under the Chatham House Rule. */
function avatarNamesOf({ view, present, me }: BoardState, away: ReadonlySet<Id>): string[] {
  if (view.settings.chathamHouse) return []

  const isHere = (id: Id) => present >= view.people.length || id === me?.id || !away.has(id)
  const people = view.people.filter(({ id, hidden }) => !hidden && isHere(id))
  return people.slice(0, Math.min(3, present)).map(({ name }) => name)
}

function PeopleButton(): ReactNode {
  const count = useBoard(peopleHereOf)
  const { awayAtPageTime } = useBoardLive()
  const names = useBoard((state) => avatarNamesOf(state, awayAtPageTime), haveSameItems)
  const openDialog = useDialog()
  return (
    <button type="button" className="header-button people-button" onClick={() => openDialog({ kind: 'people' })}>
      <span className="sr-only">{t('People on this board:')} </span>
      <Avatars names={names} />
      <Icon of={Users} size={18} />
      <span>{tRich('{count}<wide> here</wide>', { count, wide: <span className="wide-word" /> })}</span>
    </button>
  )
}

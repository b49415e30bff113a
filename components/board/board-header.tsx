'use client'

import { Plus, QrCode, Users, Video } from 'lucide'
import Link from 'next/link'
import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { ConnectionStatus } from '#components/board/parts/connection-status.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { PhaseAndTime } from '#components/board/stage/event-time-status.tsx'
import { TimeLeft } from '#components/board/stage/time-left.tsx'
import { rememberCallLink, someoneElseSuffix } from '#components/events/remembered-call-link.ts'
import { Button } from '#components/ui/button.tsx'
import { CommunityLogo } from '#components/ui/community-logo.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { LinkProgress } from '#components/ui/nav-link.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { Meeting } from '#lib/board/model/state'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'

export type BoardEvent = {
  id: string
  slug: string
  title: string
  startsAt: string
  endsAt: string
  timeZone: string
  /** False if the event has a date but no time of day. */
  hasTime: boolean
  hasNotes: boolean
  rsvpsClosed?: boolean
  mode?: NonNullable<Meeting['mode']>
  /** The next event, with its date and time formatted for display. */
  next?: { slug: string; when: string } | null
  joinAddress: string | null
  /** The link to the video call. Null if this viewer may not see it. */
  callUrl?: string | null
  logoUrl: string | null
}

/** `children` are extra buttons for the header, shown after "Join online". */
export function BoardHeader({ event, children }: { event: BoardEvent; children?: ReactNode }): ReactNode {
  const phase = useBoard((state) => state.view.phase)
  const isOpen = useBoard((state) => state.view.stage !== 'closed')
  const present = useBoard((state) => state.present)
  const mayPropose = useBoard(({ view, me }) => view.proposing && me !== null && !me.removed)
  const moderator = useBoard(({ me }) => me?.moderator === true)
  const openDialog = useDialog()
  const { practice } = useBoardLive()
  return (
    <header className="board-header">
      <Link
        href={practice ? paths.home() : paths.event(event.slug)}
        prefetch={false}
        className="board-logo relative"
        aria-label={practice ? t('Home') : t('Event page: {title}', { title: event.title })}
      >
        <CommunityLogo url={event.logoUrl} className={event.logoUrl ? 'h-9' : 'h-8'} />
        <LinkProgress />
      </Link>
      <div className="board-name">
        <h1 dir={directionOf(event.title)} className="heading">
          {event.title}
        </h1>
        <PhaseAndTime event={event} />
      </div>
      <TimeLeft />
      <div className="board-people fact">
        <button
          type="button"
          className="people-button touch"
          data-key="people"
          onClick={() => openDialog({ kind: 'people' })}
        >
          <span className="sr-only">{t('People on this board:')} </span>
          <Icon of={Users} />
          <span>{tRich('{count}<wide> here</wide>', { count: present, wide: <span className="wide-word" /> })}</span>
        </button>
        <InviteButton address={event.joinAddress} slug={event.slug} />
        {event.callUrl && isOpen ? <JoinCallButton url={event.callUrl} /> : null}
        {children}
        <span className="needs-script">
          <ConnectionStatus />
        </span>
      </div>
      {mayPropose ? (
        <Button
          size="small"
          variant={phase === 'collecting' && !moderator ? 'primary' : 'secondary'}
          className="board-propose needs-script"
          data-key="propose"
          onClick={() => openDialog({ kind: 'propose' })}
        >
          <Icon of={Plus} />
          <span>{t('Propose')}</span>
        </Button>
      ) : null}
    </header>
  )
}

/**
 * Opens the call in a new tab. For a guest's personal link, it posts the join form directly, because the link's own
 * page would open a second board.
 */
function JoinCallButton({ url }: { url: string }): ReactNode {
  const label = (
    <>
      <Icon of={Video} />
      <span className="wide-word">{t('Join online')}</span>
    </>
  )
  const { boardId, store, takePart, join } = useBoardLive()

  /** Like Join on the link's own page, this press counts as taking part on the board. */
  function joinBoardToo(): void {
    const { me, viewer, underway } = store.get()
    if (!underway) return

    rememberCallLink(boardId, url)
    if (me) void takePart(me.name)
    else if (viewer.seat) void join(viewer.seat.name)
  }

  const personalLinks = paths.join('')
  const token = url.slice(personalLinks.length).replace(someoneElseSuffix, '')
  return url.startsWith(personalLinks) ? (
    <form method="post" action={paths.api.join(token)} target="_blank" rel="noopener" onSubmit={joinBoardToo}>
      {url.endsWith(someoneElseSuffix) ? <input type="hidden" name="someoneElse" value="true" /> : null}
      <button type="submit" className="people-button touch">
        {label}
      </button>
    </form>
  ) : (
    <a href={url} target="_blank" rel="noreferrer" className="people-button touch">
      {label}
    </a>
  )
}

function InviteButton({ address, slug }: { address: string | null; slug: string }): ReactNode {
  const closed = useBoard((state) => state.view.stage === 'closed')
  const openDialog = useDialog()
  if (closed || address === null) return null
  return (
    <button
      type="button"
      className="people-button touch needs-script"
      data-key="invite"
      onClick={() => openDialog({ kind: 'invite', address, slug })}
    >
      <Icon of={QrCode} />
      <span className="wide-word">{tIn('verb', 'Invite')}</span>
    </button>
  )
}

'use client'

// What the board adds for a meeting on a video call. This module is loaded on demand by `useCallBar`.

import { MonitorUp } from 'lucide'
import type { ReactNode } from 'react'
import type { BoardEvent } from '#components/board/board-header.tsx'
import { CopyLinkButton } from '#components/board/dialogs/copy-link-button.tsx'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { AlertsOffer } from './alerts-offer.tsx'
import { PopOutButton } from './pop-out-button.tsx'

export function CallBar({ event }: { event: BoardEvent }): ReactNode {
  const moderator = useBoard(({ me }) => me?.moderator === true)
  const underway = useBoard((state) => state.underway)
  // At a hybrid event, people in the room have no link to the call, and their phones shouldn't ring.
  const isOnCall = event.mode === 'online' || Boolean(event.callUrl)
  return (
    <>
      {moderator ? <ShareButtons event={event} /> : null}
      {underway && isOnCall ? <AlertsOffer className="board-offer not-on-phones" /> : null}
    </>
  )
}

/** The "Pop out" button in the board's header, shown only during the meeting. */
export function CallHeaderButton(): ReactNode {
  return useBoard((state) => state.underway) ? <PopOutButton /> : null
}

function ShareButtons({ event: { slug, joinAddress } }: { event: BoardEvent }): ReactNode {
  const code = useBoard(({ me }) => me?.code)
  return (
    <div className="call-bar not-on-phones needs-script">
      <p className="fact text-muted">{t('This page isn’t for sharing: it shows your votes and what’s hidden.')}</p>
      <ButtonLink href={paths.wallScreen(slug)} plain target="_blank" size="small" variant="quiet">
        <Icon of={MonitorUp} />
        {t('Share this screen')}
      </ButtonLink>
      {joinAddress ? (
        <CopyLinkButton address={joinAddress} code={code} variant="quiet">
          {t('Copy link for the chat')}
        </CopyLinkButton>
      ) : null}
    </div>
  )
}

'use client'

import type { ReactNode } from 'react'
import { ExportLinks } from '#components/board/closing/export-links.tsx'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { useRunControls } from '#components/board/parts/on-demand-controls.ts'
import { EventLine } from '#components/board/seat/event-line.tsx'
import { WaitingNotice } from '#components/board/seat/let-in.tsx'
import { isModerator } from '#components/board/seat/people.ts'
import { WhoYouAre } from '#components/board/seat/who-you-are.tsx'
import { chathamHouseText } from '#components/site/event-privacy-text.ts'
import { t } from '#lib/translation/t'
import { PrivacyNote } from './privacy-note.tsx'

/** The lines above the board that stay true for a while: the way to the event, who you are, and the rule. */
export function BoardNotices({ children }: { children: ReactNode }): ReactNode {
  const event = useBoardEvent()
  const cancelled = useBoard(({ view }) => view.cancelled)
  const isChathamHouse = useBoard(({ view }) => view.settings.chathamHouse)
  return (
    <div className="board-top">
      {cancelled ? (
        <section className="board-notice" aria-label={t('Canceled')}>
          {t('This event is canceled. You can still read the board.')}
        </section>
      ) : null}
      <noscript>
        <div className="board-notice">
          <p>{t('Voting needs JavaScript, which is off. This page won’t update, so reload to see what’s new.')}</p>
          <ExportLinks />
        </div>
      </noscript>
      <EventLine event={event} />
      <WhoYouAre slug={event.slug} />
      <EarlyStart />
      {isChathamHouse ? <ChathamHouseNote /> : null}
      <WaitingNotice />
      {children}
    </div>
  )
}

/** During the discussion, the notes' heading says who reads them. */
function ChathamHouseNote(): ReactNode {
  const isDiscussing = useBoard(({ view }) => view.phase === 'discussing')
  return isDiscussing ? <p className="text-fine text-muted">{chathamHouseText()}</p> : <PrivacyNote />
}

function EarlyStart(): ReactNode {
  const controls = useRunControls()
  return useBoard(isModerator) && controls ? <controls.EarlyStartNotice /> : null
}

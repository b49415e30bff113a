import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { PracticeBoard } from '#components/board/practice-board.tsx'
import { PracticeNotesOnceClosed } from '#components/notes/practice-notes-once-closed.tsx'
import { currentSite } from '#domains/site/cached-settings'
import { isOrganizer } from '#lib/auth/actor'
import { currentActor } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { offsetsAround } from '#lib/time/zone-rules'
import { t } from '#lib/translation/t'
import '../../../components/board/board.css'

export const generateMetadata = (): Metadata => ({ title: t('Practice board'), robots: { index: false } })

/** A practice board for new moderators. Runs in the browser, with the community's own settings. */
export default async function PracticePage(): Promise<ReactNode> {
  const actor = await currentActor()
  const { board, timeZone, logoVersion } = await currentSite()
  return (
    <PracticeBoard
      name={actor.kind === 'member' ? actor.name : t('You')}
      organizer={isOrganizer(actor)}
      settings={board}
      now={Date.now()}
      timeZone={timeZone}
      offsets={offsetsAround([new Date()], timeZone)}
      logoUrl={logoVersion === null ? null : paths.logo(logoVersion)}
      notes={<PracticeNotesOnceClosed />}
    />
  )
}

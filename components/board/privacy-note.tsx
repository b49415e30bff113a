'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { isOnlooker } from '#components/board/seat/people.ts'
import { boardPrivacyText } from '#components/site/event-privacy-text.ts'
import { t } from '#lib/translation/t'

/** Says whether the Chatham House Rule applies, and who reads the notes. */
export function PrivacyNote(): ReactNode {
  const text = boardPrivacyText(useBoard(({ view }) => view.settings))
  return text ? <p className="text-fine text-muted">{text}</p> : null
}

/** What an onlooker reads in place of the notes. Published notes have their own page, which says who may read them. */
export function OnlookerNote(): ReactNode {
  const { hasNotes } = useBoardEvent()
  if (!useBoard(isOnlooker) || hasNotes) return null

  // Any reader can let someone in, but only a moderator can after they were turned down.
  return <p>{t('The notes are private, so ask a moderator to let you in.')}</p>
}

'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { privacySummaryRowsOf } from '#components/site/event-privacy-text.ts'

/** Says whether the Chatham House Rule applies, and who reads the notes. */
export function PrivacyNote(): ReactNode {
  const facts = privacySummaryRowsOf(useBoard(({ view }) => view.settings))
  return facts.length > 0 ? <p className="text-fine text-muted">{facts.map(({ value }) => value).join(' ')}</p> : null
}

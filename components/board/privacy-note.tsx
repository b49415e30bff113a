'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { boardPrivacyText } from '#components/site/event-privacy-text.ts'

/** Says whether the Chatham House Rule applies, and who reads the notes. */
export function PrivacyNote(): ReactNode {
  const text = boardPrivacyText(useBoard(({ view }) => view.settings))
  return text ? <p className="text-fine text-muted">{text}</p> : null
}

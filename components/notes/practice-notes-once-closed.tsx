'use client'

import type { ReactNode } from 'react'
import { createLazyModuleHook } from '#components/board/parts/lazy-module-hook.ts'

const usePracticeNotes = createLazyModuleHook(
  () => import('./practice-notes.tsx'),
  ({ view }) => view.phase === 'closed',
)

export function PracticeNotesOnceClosed(): ReactNode {
  const notes = usePracticeNotes()
  return notes && <notes.PracticeNotes />
}

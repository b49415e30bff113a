'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import type { Privacy } from '#lib/board/model/state'

/** Tells someone who writes a note who will read it. */
export function WhoReads({ id }: { id: string }): ReactNode {
  const words = useBoard(({ view }) => readersOf(view.settings))
  return (
    <p id={id} className="col-span-full text-fine text-muted">
      {words}
    </p>
  )
}

function readersOf({ notesHidden, chathamHouse }: Privacy): string {
  const readers = notesHidden
    ? 'Only people on this board can read notes, until an organizer publishes them.'
    : 'Anyone on the web can read these notes.'
  if (chathamHouse) return `${readers} Chatham House Rule: leave out names.`
  return notesHidden ? readers : `${readers} Only this board sees who wrote them.`
}

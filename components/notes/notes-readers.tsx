import type { ReactNode } from 'react'

type Standing = { isPublished: boolean; mayPublish: boolean; eventIsDraft: boolean }

/** Says beside the buttons who can read these notes. */
export function NotesReaders(standing: Standing): ReactNode {
  return <p className="font-semibold">{readersOf(standing)}</p>
}

function readersOf({ isPublished, mayPublish, eventIsDraft }: Standing): string {
  const readers = 'everyone on the web can read these notes and see their photos.'
  if (eventIsDraft) return `Once these notes and their event are published, ${readers}`
  if (isPublished) return `Right now, ${readers}`
  return `Once ${mayPublish ? 'you publish' : 'an organizer publishes'}, ${readers}`
}

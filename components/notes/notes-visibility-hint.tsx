import type { ReactNode } from 'react'

type PublishState = { isPublished: boolean; mayPublish: boolean; eventIsDraft: boolean }

export function NotesVisibilityHint(publishState: PublishState): ReactNode {
  return <p className="font-semibold">{whoCanReadNotesText(publishState)}</p>
}

function whoCanReadNotesText({ isPublished, mayPublish, eventIsDraft }: PublishState): string {
  const readers = 'everyone on the web can read these notes and see their photos.'
  if (eventIsDraft) return `Once these notes and their event are published, ${readers}`
  if (isPublished) return `Right now, ${readers}`
  return `Once ${mayPublish ? 'you publish' : 'an organizer publishes'}, ${readers}`
}

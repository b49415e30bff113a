'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Settings } from '#lib/board/model/state'
import { t } from '#lib/translation/t'

export function NoteVisibilityHint({ id }: { id: string }): ReactNode {
  const words = useBoard(({ view }) => noteVisibilityText(view.settings, view.locked))
  const { practice } = useBoardLive()
  return (
    <p id={id} className="col-span-full text-fine text-muted">
      {practice ? t('Practice notes aren’t saved. Only you see them.') : words}
    </p>
  )
}

function noteVisibilityText({ notesHidden, chathamHouse, admission }: Settings, locked: boolean): string {
  const open = admission === 'guests' && !locked ? ' Anyone can join with just a name.' : ''
  const readers = notesHidden
    ? `Only people who take part can read notes, until an organizer publishes them.${open}`
    : t('Anyone on the web can read these notes.')
  if (chathamHouse) return `${readers} Chatham House Rule: leave out names.`
  return notesHidden ? readers : `${readers} Only this board sees who wrote them.`
}

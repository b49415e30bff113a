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
  return [
    notesHidden
      ? t('Only people who take part can read notes, until an organizer publishes them.')
      : t('Anyone on the web can read these notes.'),
    notesHidden && admission === 'guests' && !locked && t('Anyone can join with just a name.'),
    chathamHouse && t('Chatham House Rule: leave out names.'),
    !chathamHouse && !notesHidden && t('Only this board sees who wrote them.'),
  ]
    .filter(Boolean)
    .join(' ')
}

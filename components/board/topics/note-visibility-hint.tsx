'use client'

import { Globe, Lock } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Settings } from '#lib/board/model/state'
import { t } from '#lib/translation/t'

export function NoteVisibilityHint({ id, hidden = false }: { id: string; hidden?: boolean }): ReactNode {
  const words = useBoard(({ view }) => noteVisibilityText(view.settings, view.locked))
  const { practice } = useBoardLive()
  return (
    <p id={id} hidden={hidden} className="readers-hint">
      {practice ? t('Practice notes aren’t saved. Only you see them.') : words}
    </p>
  )
}

/** Who can read the notes, in a few words. */
export function NoteReaders(): ReactNode {
  const isPrivate = useBoard(({ view }) => view.settings.notesHidden)
  const { practice } = useBoardLive()
  const readers = isPrivate ? t('Only for people who take part') : t('Anyone on the web can read these')
  return (
    <p className="note-readers">
      <Icon of={isPrivate || practice ? Lock : Globe} size={14} />
      {practice ? t('Only you see these') : readers}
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

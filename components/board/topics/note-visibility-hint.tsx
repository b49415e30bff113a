'use client'

import { Globe, type IconNode, Lock, Users } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { useIsMembersOnly } from '#components/ui/site-access.tsx'
import type { Settings } from '#lib/board/model/state'
import { t } from '#lib/translation/t'

export function NoteVisibilityHint({ id, hidden = false }: { id: string; hidden?: boolean }): ReactNode {
  const membersOnly = useIsMembersOnly()
  const words = useBoard(({ view }) => noteVisibilityText(view.settings, view.locked, membersOnly))
  const { practice } = useBoardLive()
  return (
    <p id={id} hidden={hidden} className="readers-hint">
      {practice ? t('Practice notes aren’t saved. Only you see them.') : words}
    </p>
  )
}

/** Who can read the notes, in a few words. */
export function NoteReaders(): ReactNode {
  const { icon, text } = useNoteReaders()
  return (
    <p className="note-readers">
      <Icon of={icon} size={14} />
      {text}
    </p>
  )
}

function useNoteReaders(): { icon: IconNode; text: string } {
  const isPrivate = useBoard(({ view }) => view.settings.notesHidden)
  const membersOnly = useIsMembersOnly()
  const { practice } = useBoardLive()

  if (practice) return { icon: Lock, text: t('Only you see these') }
  if (isPrivate) return { icon: Lock, text: t('Only for people who take part') }
  if (membersOnly) return { icon: Users, text: t('All members can read these') }
  return { icon: Globe, text: t('Anyone on the web can read these') }
}

function noteVisibilityText(
  { notesHidden, chathamHouse, admission }: Settings,
  locked: boolean,
  membersOnly: boolean,
): string {
  const allCanRead = membersOnly ? t('All members can read these notes.') : t('Anyone on the web can read these notes.')
  const allCanJoin = membersOnly ? t('Any member can join.') : t('Anyone can join with just a name.')

  return [
    notesHidden ? t('Only people who take part can read notes, until an organizer publishes them.') : allCanRead,
    notesHidden && admission === 'guests' && !locked && allCanJoin,
    chathamHouse && t('Chatham House Rule: leave out names.'),
    !chathamHouse && !notesHidden && t('Only this board sees who wrote them.'),
  ]
    .filter(Boolean)
    .join(' ')
}

'use client'

import { Globe, type IconNode, Info, Lock, Users } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { useIsMembersOnly } from '#components/ui/site-access.tsx'
import { t } from '#lib/translation/t'

/** One line below a field: who reads what is typed there, and that it may be published. */
export function NoteVisibilityHint({ id, hidden = false }: { id: string; hidden?: boolean }): ReactNode {
  const { icon, hint } = useNoteReaders()
  const isChathamHouse = useBoard(({ view }) => view.settings.chathamHouse)
  return (
    <p id={id} hidden={hidden} className="readers-hint">
      <Icon of={icon} size={14} />
      {hint} {isChathamHouse ? <span className="inline-block">{t('Leave out names.')}</span> : null}
    </p>
  )
}

/** Who can read the notes, beside their heading. */
export function NoteReaders(): ReactNode {
  const { icon, label } = useNoteReaders()
  return (
    <p className="note-readers">
      <Icon of={icon} size={14} />
      {label}
    </p>
  )
}

function useNoteReaders(): { icon: IconNode; label: string; hint: string } {
  const isPrivate = useBoard(({ view }) => view.settings.notesHidden)
  const membersOnly = useIsMembersOnly()
  const { practice } = useBoardLive()

  if (practice) return { icon: Info, label: t('Just for practice'), hint: t('Practice notes aren’t saved.') }
  if (isPrivate)
    return {
      icon: Lock,
      label: membersOnly ? t('Only for people who take part') : t('Only for the room'),
      hint: t('For those who take part. It may be published.'),
    }
  if (membersOnly)
    return { icon: Users, label: t('All members can read these'), hint: t('For all members. It may be published.') }

  return {
    icon: Globe,
    label: t('Anyone on the web can read these'),
    hint: t('Anyone can read it. It may be published.'),
  }
}

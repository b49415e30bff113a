'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { Id } from '#domains/board/model/state'
import { t } from '#lib/translation/t'

/** The notice under content that a moderator hid. It tells moderators so, and shows the author their own text. */
export function HiddenByModeratorNotice({ id }: { id: Id }): ReactNode {
  const moderator = useBoard(({ me }) => me?.moderator === true)
  const own = useBoard(({ me }) => me?.hidden?.find((words) => words.id === id))
  if (moderator) return <p className="hidden-note fact">{t('Hidden. Only moderators and the author can see this.')}</p>
  if (!own) return null
  return (
    <p dir="auto" className="hidden-note wrap-anywhere">
      <span className="fact">{t('A moderator hid this. Only you and the moderators can see it:')}</span>{' '}
      {'text' in own ? own.text : [own.title, own.details].filter(Boolean).join(' · ')}
    </p>
  )
}

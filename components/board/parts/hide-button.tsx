'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { Hideable, Id } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { CommandButton } from './command-button.tsx'

type Props = {
  what: Hideable
  targetId: Id
  hidden: boolean
  /** The title, text or name of what is hidden, used in the button's accessible label. */
  name: string
  place: string
}

/** A moderator's button that hides a topic, note or name from participants, or restores it. */
export function HideButton({ what, targetId, hidden, name, place }: Props): ReactNode {
  const moderator = useBoard(({ me }) => me?.moderator === true)
  if (!moderator) return null
  const word = hidden ? t('Restore') : t('Hide')
  return (
    <CommandButton
      size="small"
      variant="secondary"
      place={place}
      command={{ type: hidden ? 'restore' : 'hide', what, targetId }}
      aria-label={`${word} ${name}`}
    >
      {word}
      {what === 'person' ? ' name' : null}
    </CommandButton>
  )
}

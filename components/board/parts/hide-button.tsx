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
  const [text, label] = textsOf(what, hidden, name)
  return (
    <CommandButton
      size="small"
      variant="secondary"
      place={place}
      command={{ type: hidden ? 'restore' : 'hide', what, targetId }}
      aria-label={label}
    >
      {text}
    </CommandButton>
  )
}

function textsOf(what: Hideable, hidden: boolean, name: string): [text: string, label: string] {
  if (what === 'person')
    return hidden
      ? [t('Restore name'), t('Restore name: {name}', { name })]
      : [t('Hide name'), t('Hide name: {name}', { name })]
  return hidden
    ? [t('Restore'), t('Restore {title}', { title: name })]
    : [t('Hide'), t('Hide {title}', { title: name })]
}

'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { ActButton } from '#components/board/parts/act-button.tsx'
import { More } from '#components/board/parts/more.tsx'
import type { Hideable, Id } from '#lib/board/model/state'

/** For moderators: hides someone's words from participants, or shows them again. */
export function HideButton({
  what,
  targetId,
  hidden,
  name,
  place,
}: {
  what: Hideable
  targetId: Id
  hidden: boolean
  /** Names the target in the accessible label. */
  name: string
  place: string
}): ReactNode {
  const moderator = useBoard(({ me }) => me?.moderator === true)
  if (!moderator) return null
  const word = hidden ? 'Restore' : 'Hide'
  return (
    <ActButton
      size="small"
      variant="secondary"
      place={place}
      order={{ type: hidden ? 'restore' : 'hide', what, targetId }}
      aria-label={`${word} ${name}`}
    >
      {word}
      {what === 'person' ? ' name' : null}
    </ActButton>
  )
}

/** The menu of a moderator's actions on someone's words. */
export function Moderate({ name, children }: { name: string; children: ReactNode }): ReactNode {
  const moderator = useBoard(({ me }) => me?.moderator === true)
  return moderator ? <More name={name}>{children}</More> : null
}

/** Explains hidden words to moderators, and shows them to their author. */
export function HiddenNote({ id }: { id: Id }): ReactNode {
  const moderator = useBoard(({ me }) => me?.moderator === true)
  const own = useBoard(({ me }) => me?.hidden?.find((words) => words.id === id))
  if (moderator) return <p className="hidden-note fact">Hidden. Only moderators and the author can see this.</p>
  if (!own) return null
  return (
    <p dir="auto" className="hidden-note wrap-anywhere">
      <span className="fact">A moderator hid this. Only you and the moderators can see it:</span>{' '}
      {'text' in own ? own.text : [own.title, own.details].filter(Boolean).join(' · ')}
    </p>
  )
}

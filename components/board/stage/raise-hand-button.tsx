'use client'

import { Hand } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { hasNoTableYet } from '#components/board/live/thumb-vote-state.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Id } from '#lib/board/model/state'
import type { BoardView, PersonView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'

/** The people with a raised hand, in speaking order. People who haven't spoken yet come first. */
export function raisedHandsOf({ people }: Pick<BoardView, 'people'>): PersonView[] {
  return people.filter(({ hand }) => hand).toSorted((a, b) => (a.hand ?? 0) - (b.hand ?? 0))
}

/** The viewer's participant id. Null until they have joined, and after they are removed. */
export function ownParticipantId({ me }: BoardState): Id | null {
  return me && me.id !== '' && !me.removed ? me.id : null
}

export function RaiseHandButton({ topicId, variant }: { topicId: Id; variant: 'secondary' | 'quiet' }): ReactNode {
  const me = useBoard(ownParticipantId)
  const up = useBoard(({ index }) => index.people.get(me ?? '')?.hand !== undefined)
  // Someone without a table can't raise a hand, but can lower one that they raised before the room was split.
  const onlyFollows = useBoard((state) => hasNoTableYet(state) && !state.me?.moderator)
  if (me === null || (onlyFollows && !up)) return null
  return (
    <CommandButton
      size="small"
      variant={variant}
      className={up ? 'hand up' : 'hand'}
      data-key="hand"
      place="hands"
      command={{ type: up ? 'lower-hand' : 'raise-hand', topicId, participantId: me }}
    >
      <Icon of={Hand} />
      {up ? t('Lower hand') : t('Raise hand')}
    </CommandButton>
  )
}

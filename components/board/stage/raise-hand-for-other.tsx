'use client'

import { ChevronDown } from 'lucide'
import { type ReactNode, useState } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Id } from '#domains/board/model/state'
import { t, tIn } from '#lib/translation/t'

/** Lets the moderator raise a hand for someone in the room who has no phone. */
export function RaiseHandOnBehalfControl({ topicId }: { topicId: Id }): ReactNode {
  const [open, unfold] = useState(false)
  return (
    <details className="fold" onToggle={(event) => unfold(event.currentTarget.open)}>
      <summary>{t('Raise a hand for someone')}</summary>
      {open ? <RaiseHandForm topicId={topicId} /> : null}
    </details>
  )
}

function RaiseHandForm({ topicId }: { topicId: Id }): ReactNode {
  const here = useBoard(({ table }) => table ?? 1)
  const everyone = useBoard(({ index }) => index.people)
  const people = [...everyone.values()].filter(({ hand, table = 1 }) => !hand && table === here)
  const [chosen, choose] = useState('')
  const id = people.some((person) => person.id === chosen) ? chosen : ''
  return (
    <div className="raise-for">
      <span className="select">
        <select
          aria-label={t('Whose hand')}
          className="input"
          value={id}
          onChange={(event) => choose(event.target.value)}
        >
          <option value="">{t('Choose a person')}</option>
          {people.map((person) => (
            <option key={person.id} value={person.id}>
              {person.name}
            </option>
          ))}
        </select>
        <Icon of={ChevronDown} />
      </span>
      <CommandButton
        variant="secondary"
        place="hands"
        aria-disabled={!id || undefined}
        command={{ type: 'raise-hand', topicId, participantId: id }}
      >
        {tIn('a hand', 'Raise')}
      </CommandButton>
    </div>
  )
}

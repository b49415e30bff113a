'use client'

import { X } from 'lucide'
import { type ReactNode, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { PersonName } from '#components/board/parts/person-name.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { type Id, MAX_LET_IN } from '#domains/board/model/state'
import { isClosingRoundOpen } from '#domains/board/view/takeaways'
import type { PersonView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { isOnBoard, takesChanges } from './people.ts'

const mayLetIn = (state: BoardState): boolean => isOnBoard(state) && !state.rests && !state.view.cancelled

/** Shows readers who waits, until the closing round is over. After that, or once it is closed, the list of people has the buttons. */
export function WaitingNotice(): ReactNode {
  const { pageTime } = useBoardLive()
  const [skippedIds, setSkippedIds] = useState<readonly Id[]>([])
  const isDue = useBoard(
    (state) => mayLetIn(state) && (takesChanges(state) || isClosingRoundOpen(state.view, pageTime)),
  )
  const waiting = useBoard(({ view }) => view.people.filter(({ waits }) => waits), haveSameItems)
  const shown = waiting.filter(({ id }) => !skippedIds.includes(id)).slice(0, MAX_LET_IN)
  const participantIds = shown.map(({ id }) => id)
  if (!isDue || shown.length === 0) return null

  return (
    <section aria-labelledby="waiting-title" className="board-notice grid gap-1">
      <div className="flex items-center gap-1">
        <p id="waiting-title" className="me-auto font-semibold">
          {t('Waiting to read the notes')}
        </p>
        {shown.length > 1 ? (
          <CommandButton
            size="small"
            variant="secondary"
            className="shrink-0"
            once
            command={{ type: 'let-in', participantIds }}
          >
            {t('Let all in')}
          </CommandButton>
        ) : null}
        <button
          type="button"
          className="more"
          aria-label={t('Not now')}
          onClick={() => setSkippedIds([...skippedIds, ...participantIds])}
        >
          <Icon of={X} size={20} />
        </button>
      </div>
      <ul className="flex max-h-52 flex-wrap gap-x-5 gap-y-1 overflow-y-auto p-1">
        {shown.map((person) => (
          <li key={person.id} className="flex min-w-0 items-center gap-2">
            <PersonName person={person} />
            <LetInButton person={person} />
          </li>
        ))}
      </ul>
    </section>
  )
}

export function LetInButton({ person, place }: { person: PersonView; place?: string }): ReactNode {
  if (!useBoard(mayLetIn) || !person.waits) return null

  return (
    <CommandButton
      size="small"
      variant="secondary"
      className="shrink-0"
      place={place}
      command={{ type: 'let-in', participantIds: [person.id] }}
      aria-label={t('Let in {name}', { name: person.name })}
    >
      {t('Let in')}
    </CommandButton>
  )
}

'use client'

import { X } from 'lucide'
import { type ReactNode, useEffect, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { PersonName } from '#components/board/parts/person-name.tsx'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import { useJustChanged } from '#components/ui/use-just-changed.ts'
import { type Id, MAX_LET_IN } from '#domains/board/model/state'
import { isClosingRoundOpen } from '#domains/board/view/takeaways'
import type { PersonView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { isModerator, isOnBoard, takesChanges } from './people.ts'

// Letting in has no Undo, so a second tap must never meet another name.

/** How long buttons ignore taps after the list of names has changed, since a tap may be aimed at the old list. */
export const namesSettleMs = 3_000

const mayLetIn = (state: BoardState): boolean => isOnBoard(state) && !state.rests && !state.view.cancelled

/** What became of someone who waited. Only moderators learn that. */
function answerTextOf({ view, index }: BoardState, id: Id): string | null {
  const person = index.people.get(id)
  if (person?.turnedDown) return t('Turned down')

  const wasLetIn = view.acts.some(({ kind, others }) => kind === 'let-in' && others?.includes(id))
  return person && wasLetIn ? t('Can read notes') : null
}

/** Shows readers who waits, until the closing round is over. After that, or once it is closed, the list of people has the buttons. */
export function WaitingNotice(): ReactNode {
  const { pageTime } = useBoardLive()
  const [skippedIds, setSkippedIds] = useState<readonly Id[]>([])
  const isDue = useBoard(
    (state) => mayLetIn(state) && (takesChanges(state) || isClosingRoundOpen(state.view, pageTime)),
  )
  const allIds = useBoard(({ view }) => view.people.flatMap(({ id, waits }) => (waits ? id : [])), haveSameItems)
  if (!isDue) return null

  const waitingIds = allIds.filter((id) => !skippedIds.includes(id)).slice(0, MAX_LET_IN)
  const skip = () => setSkippedIds([...skippedIds, ...waitingIds])
  return <WaitingList key={skippedIds.length} waitingIds={waitingIds} onSkip={skip} />
}

/** A row keeps its place until no one has waited for a moment. New names go to the end. */
function useRowIds(waitingIds: readonly Id[]): readonly Id[] {
  const [rowIds, setRowIds] = useState(waitingIds)
  const newIds = waitingIds.filter((id) => !rowIds.includes(id))
  if (newIds.length > 0) setRowIds([...rowIds, ...newIds])

  const isDone = waitingIds.length === 0 && rowIds.length > 0
  useEffect(() => {
    if (!isDone) return

    const timer = setTimeout(() => setRowIds([]), namesSettleMs)
    return () => clearTimeout(timer)
  }, [isDone])

  return rowIds
}

function WaitingList({ waitingIds, onSkip }: { waitingIds: Id[]; onSkip: () => void }): ReactNode {
  const rowIds = useRowIds(waitingIds)
  const hasNewName = useJustChanged(String(rowIds.length), namesSettleMs)
  if (rowIds.length === 0) return null

  return (
    <section aria-labelledby="waiting-title" className="board-notice grid gap-1">
      <div className="waiting-head">
        <p id="waiting-title">{t('Waiting to read the notes')}</p>
        <CommandButton
          size="small"
          variant="secondary"
          className={cx(waitingIds.length < 2 && 'invisible')}
          once
          aria-disabled={hasNewName}
          command={{ type: 'let-in', participantIds: waitingIds }}
        >
          {t('Let all in')}
        </CommandButton>
        <button type="button" className="more" aria-label={t('Not now')} onClick={onSkip}>
          <Icon of={X} size={20} />
        </button>
      </div>
      <ul className="waiting-people">
        {rowIds.map((id) => (
          <WaitingRow key={id} id={id} />
        ))}
      </ul>
    </section>
  )
}

function WaitingRow({ id }: { id: Id }): ReactNode {
  const person = useBoard(({ index }) => index.people.get(id))
  const answer = useBoard((state) => answerTextOf(state, id))
  const moderator = useBoard(isModerator)
  if (!person || !(person.waits || answer)) return <li className="text-muted">{t('No longer waiting')}</li>

  return (
    <li>
      <PersonName person={person} />
      {person.waits ? (
        <span className="flex gap-1">
          {moderator ? <TurnDownButton person={person} /> : null}
          <LetInButton person={person} />
        </span>
      ) : (
        <span className="text-muted">{answer}</span>
      )}
    </li>
  )
}

/** Let in, for the list of people. The button and the answer both keep their room, so that the row never rewraps. */
export function LetInOrStatus({ person, hasMoved }: { person: PersonView; hasMoved: boolean }): ReactNode {
  const answer = useBoard((state) => answerTextOf(state, person.id))
  const isOnlooker = Boolean(person.waits || person.turnedDown)
  const [asOnlooker, setAsOnlooker] = useState<PersonView | null>(null)
  if (isOnlooker && asOnlooker !== person) setAsOnlooker(person)
  if (!useBoard(mayLetIn) || !asOnlooker) return null

  return (
    <span className="let-in-or-answer">
      <span className={cx(!isOnlooker && 'invisible')}>
        <LetInButton person={asOnlooker} place="people" aria-disabled={hasMoved} />
      </span>
      <span className={cx('fact text-muted', isOnlooker && 'invisible')}>{answer ?? t('No longer waiting')}</span>
    </span>
  )
}

type ButtonProps = { person: PersonView; place?: string; 'aria-disabled'?: boolean }

function LetInButton({ person: { id, name, turnedDown }, ...rest }: ButtonProps): ReactNode {
  return (
    <CommandButton
      size="small"
      variant="secondary"
      command={{ type: 'let-in', participantIds: [id], ...(turnedDown && { evenIfTurnedDown: true }) }}
      aria-label={turnedDown ? t('Let in anyway: {name}', { name }) : t('Let in {name}', { name })}
      {...rest}
    >
      {turnedDown ? t('Let in anyway') : t('Let in')}
    </CommandButton>
  )
}

function TurnDownButton({ person: { id, name } }: ButtonProps): ReactNode {
  return (
    <CommandButton
      size="small"
      variant="quiet"
      command={{ type: 'turn-down', participantIds: [id] }}
      aria-label={t('Turn down {name}', { name })}
    >
      {t('Turn down')}
    </CommandButton>
  )
}

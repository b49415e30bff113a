'use client'

import { ChevronDown } from 'lucide'
import { type ReactNode, useId, useRef } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { ownerAndDueText } from '#components/board/parts/labels-and-formatting.ts'
import { ownParticipantId } from '#components/board/seat/people.ts'
import { Button } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Id } from '#domains/board/model/state'
import type { LineView } from '#domains/board/view/view'
import { t, tIn } from '#lib/translation/t'

export function OwnerAndDueDateFields({
  ownerId,
  due,
}: {
  ownerId: Id | undefined
  due: string | undefined
}): ReactNode {
  const isChathamHouse = useBoard((state) => state.view.settings.chathamHouse)
  return (
    <div className="line-assign">
      {isChathamHouse ? null : <OwnerField ownerId={ownerId} />}
      <label className="line-due">
        {tIn('before a date field', 'due')}
        <input type="date" name="due" aria-label={t('Due date')} className="input" defaultValue={due} />
      </label>
    </div>
  )
}

function OwnerField({ ownerId = '' }: { ownerId: Id | undefined }): ReactNode {
  const people = useBoard(({ index }) => index.people)
  const ownId = useBoard(ownParticipantId) ?? ''
  const select = useRef<HTMLSelectElement>(null)
  const id = useId()

  function chooseMe(): void {
    if (!select.current) return

    select.current.value = ownId
    // The form stores its draft on this event.
    select.current.dispatchEvent(new Event('input', { bubbles: true }))
  }

  return (
    <div className="flex flex-wrap gap-x-2 gap-y-1">
      <label htmlFor={id} className="basis-full font-semibold">
        {t('Who will do it?')}
      </label>
      <span className="select min-w-0 flex-1">
        <select ref={select} id={id} name="ownerId" className="input" defaultValue={people.has(ownerId) ? ownerId : ''}>
          <option value="">{t('No owner yet')}</option>
          {[...people.values()].map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
        <Icon of={ChevronDown} />
      </span>
      {people.has(ownId) ? (
        <Button variant="secondary" className="shrink-0" onClick={chooseMe}>
          {t('Me')}
        </Button>
      ) : null}
    </div>
  )
}

export function OwnerAndDueDateLabel({ line }: { line: LineView }): ReactNode {
  const owner = useBoard((state) => ownerTextOf(state, line))
  const text = ownerAndDueText(owner, line.due)
  return text ? <span className="line-assigned fact">{text}</span> : null
}

/** Undefined for a viewer who gets no names, and so can't tell whether the action has an owner. */
function ownerTextOf({ view, index }: BoardState, { ownerId, authorId }: LineView): string | undefined {
  if (ownerId) return index.people.get(ownerId)?.name

  return authorId && !view.settings.chathamHouse ? t('No owner yet') : undefined
}

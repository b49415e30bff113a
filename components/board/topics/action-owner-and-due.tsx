'use client'

import { ChevronDown } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { ownerAndDueText } from '#components/board/live/labels-and-formatting.ts'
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
  const people = useBoard(({ index }) => index.people)
  const isChathamHouse = useBoard((state) => state.view.settings.chathamHouse)
  const isOwnerOnBoard = people.has(ownerId ?? '')
  return (
    <div className="line-assign">
      {isChathamHouse ? null : (
        <span className="select">
          <select
            name="ownerId"
            aria-label={tIn('of an action', 'Owner')}
            className="input"
            defaultValue={isOwnerOnBoard ? ownerId : ''}
          >
            <option value="">{t('No owner yet')}</option>
            {[...people.values()].map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
          <Icon of={ChevronDown} />
        </span>
      )}
      <label className="line-due">
        {tIn('before a date field', 'due')}
        <input type="date" name="due" aria-label={t('Due date')} className="input" defaultValue={due} />
      </label>
    </div>
  )
}

export function OwnerAndDueDateLabel({ line }: { line: LineView }): ReactNode {
  const owner = useBoard(({ index }) => index.people.get(line.ownerId ?? '')?.name)
  const text = ownerAndDueText(owner, line.due)
  return text ? <span className="line-assigned fact">{text}</span> : null
}

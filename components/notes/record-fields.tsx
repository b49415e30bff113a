'use client'

import { type ReactNode, useState } from 'react'
import type { FormValues } from '#components/desk/form-state.ts'
import { chathamHouseCheckbox, notesHiddenCheckbox } from '#components/site/board-boxes.ts'
import { Checkbox } from '#components/ui/field.tsx'
import type { BoardPrivacyInfo } from '#lib/notes/board-privacy'
import { useFormData } from './use-form-data.ts'

/**
 * Checkboxes for the board's privacy: who can read its notes, and the Chatham House Rule. `typed` has the form's
 * values.
 */
export function BoardPrivacyFields({
  scope,
  record,
  typed,
  isPublished,
  mayPublish,
}: {
  scope: string
  record: BoardPrivacyInfo
  typed: FormValues
  isPublished: boolean
  mayPublish: boolean
}): ReactNode {
  const sent = typed.chathamHouseWas !== undefined
  const first = {
    notesHidden: sent ? typed.notesHidden === 'on' : record.notesHidden || !isPublished,
    chathamHouse: sent ? typed.chathamHouse === 'on' : record.chathamHouse,
  }
  const [willBeHidden, setWillBeHidden] = useState(first.notesHidden)
  const fields = useFormData<HTMLFieldSetElement>(typed, (data) => setWillBeHidden(data.has('notesHidden')))
  const was = (name: keyof typeof first) => (
    <input type="hidden" name={`${name}Was`} value={typed[`${name}Was`] ?? String(record[name])} readOnly />
  )
  return (
    <fieldset ref={fields} className="grid min-w-0 gap-4">
      <legend className="field-label mb-2">On the board</legend>
      {record.hasNotes && mayPublish ? (
        <>
          {was('notesHidden')}
          <Checkbox
            key={String(first.notesHidden)}
            scope={scope}
            {...notesHiddenCheckbox}
            defaultChecked={first.notesHidden}
            hint={boardWords(record.notesHidden, willBeHidden, isPublished)}
          />
        </>
      ) : record.hasNotes ? (
        <p className="text-muted">
          {record.notesHidden ? `${notesHiddenCheckbox.label}.` : boardWords(false, false, false)}
        </p>
      ) : null}
      {was('chathamHouse')}
      <Checkbox
        key={`rule ${first.chathamHouse}`}
        scope={scope}
        {...chathamHouseCheckbox}
        defaultChecked={first.chathamHouse}
        hint="The board shows no names beside what was said, and we point out names in these notes."
      />
    </fieldset>
  )
}

function boardWords(isHidden: boolean, willBeHidden: boolean, isPublished: boolean): string {
  if (!willBeHidden) return 'Anyone can read the board’s notes, including what you edit out here.'
  const until = isHidden ? '' : ` This applies once you ${isPublished ? 'save' : 'publish'}.`
  return `${notesHiddenCheckbox.hint} Topics stay public.${until}`
}

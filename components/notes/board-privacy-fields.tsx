'use client'

import { type ReactNode, useState } from 'react'
import {
  chathamHouseCheckbox,
  namesLeaveNotesText,
  notesHiddenCheckbox,
  notesHiddenHintOf,
} from '#components/site/board-settings-checkboxes.ts'
import { Checkbox } from '#components/ui/field.tsx'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { useIsMembersOnly } from '#components/ui/site-access.tsx'
import type { BoardPrivacyInfo } from '#domains/notes/board-privacy'
import { t } from '#lib/translation/t'
import { useFormData } from './use-form-data.ts'

/** `typed` has the form's values. `hasReaders` is true for shared or published notes. */
type Props = { scope: string; record: BoardPrivacyInfo; typed: FormValues; hasReaders: boolean }

/** In the editor: the Chatham House Rule, and who reads the board's notes. For a draft, the review asks that. */
export function BoardPrivacyFields(props: Props): ReactNode {
  const { scope, record, typed, hasReaders } = props
  const membersOnly = useIsMembersOnly()
  const applies = typed.chathamHouseWas === undefined ? record.chathamHouse : typed.chathamHouse === 'on'

  return (
    <>
      {record.hasNotes && hasReaders ? <BoardNotesCheckbox {...props} /> : null}
      {record.hasNotes && !hasReaders ? (
        <p className="text-muted">
          {record.notesHidden ? `${notesHiddenCheckbox().label}.` : openNotesHint(membersOnly)}
        </p>
      ) : null}
      <input
        type="hidden"
        name="chathamHouseWas"
        value={typed.chathamHouseWas ?? String(record.chathamHouse)}
        readOnly
      />
      <Checkbox
        key={String(applies)}
        scope={scope}
        {...chathamHouseCheckbox()}
        defaultChecked={applies}
        hint={`${t('The board shows no names beside what was said.')} ${namesLeaveNotesText()}`}
      />
    </>
  )
}

/** Keeps the board's own notes for those who took part. For a draft it starts checked, since the board has what was edited out. */
export function BoardNotesCheckbox({ scope, record, typed, hasReaders }: Props): ReactNode {
  const membersOnly = useIsMembersOnly()
  const wasSubmitted = typed.notesHiddenWas !== undefined
  const startsChecked = wasSubmitted ? typed.notesHidden === 'on' : record.notesHidden || !hasReaders
  const [isChecked, setIsChecked] = useState(startsChecked)
  const inForm = useFormData<HTMLDivElement>(typed, (data) => setIsChecked(data.has('notesHidden')))

  return (
    <div ref={inForm}>
      <input type="hidden" name="notesHiddenWas" value={typed.notesHiddenWas ?? String(record.notesHidden)} readOnly />
      <Checkbox
        key={String(startsChecked)}
        scope={scope}
        {...notesHiddenCheckbox()}
        defaultChecked={startsChecked}
        hint={isChecked ? hiddenNotesHint(record.notesHidden, hasReaders, membersOnly) : openNotesHint(membersOnly)}
      />
    </div>
  )
}

function openNotesHint(membersOnly: boolean): string {
  return membersOnly
    ? t('All members can read the board’s notes, including what you edit out here.')
    : t('Anyone can read the board’s notes, including what you edit out here.')
}

function hiddenNotesHint(isHidden: boolean, hasReaders: boolean, membersOnly: boolean): string {
  const topics = membersOnly ? t('All members still see the topics.') : t('Topics stay public.')
  const hint = `${notesHiddenHintOf(membersOnly)} ${topics}`

  if (isHidden) return hint
  return `${hint} ${hasReaders ? t('This applies once you save.') : t('This applies once you share or publish.')}`
}

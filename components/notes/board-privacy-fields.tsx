'use client'

import { type ReactNode, useState } from 'react'
import {
  chathamHouseCheckbox,
  notesHiddenCheckbox,
  notesHiddenHintOf,
} from '#components/site/board-settings-checkboxes.ts'
import { Checkbox } from '#components/ui/field.tsx'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { useIsMembersOnly } from '#components/ui/site-access.tsx'
import type { BoardPrivacyInfo } from '#domains/notes/board-privacy'
import { t } from '#lib/translation/t'
import { useFormData } from './use-form-data.ts'

type Props = { scope: string; record: BoardPrivacyInfo; typed: FormValues; hasReaders: boolean; mayPublish: boolean }

/** Sets who can read the board's notes, and whether the Chatham House Rule applies. `typed` has the form's values. */
export function BoardPrivacyFields({ scope, record, typed, hasReaders, mayPublish }: Props): ReactNode {
  const membersOnly = useIsMembersOnly()
  const wasSubmitted = typed.chathamHouseWas !== undefined
  const initial = {
    notesHidden: wasSubmitted ? typed.notesHidden === 'on' : record.notesHidden || !hasReaders,
    chathamHouse: wasSubmitted ? typed.chathamHouse === 'on' : record.chathamHouse,
  }
  const [willBeHidden, setWillBeHidden] = useState(initial.notesHidden)
  const fields = useFormData<HTMLFieldSetElement>(typed, (data) => setWillBeHidden(data.has('notesHidden')))
  const previousValueInput = (name: keyof typeof initial) => (
    <input type="hidden" name={`${name}Was`} value={typed[`${name}Was`] ?? String(record[name])} readOnly />
  )
  return (
    <fieldset ref={fields} className="grid min-w-0 gap-4">
      <legend className="field-label mb-2">{t('On the board')}</legend>
      {record.hasNotes && mayPublish ? (
        <>
          {previousValueInput('notesHidden')}
          <Checkbox
            key={String(initial.notesHidden)}
            scope={scope}
            {...notesHiddenCheckbox()}
            defaultChecked={initial.notesHidden}
            hint={
              willBeHidden ? hiddenNotesHint(record.notesHidden, hasReaders, membersOnly) : openNotesHint(membersOnly)
            }
          />
        </>
      ) : record.hasNotes ? (
        <p className="text-muted">
          {record.notesHidden ? `${notesHiddenCheckbox().label}.` : openNotesHint(membersOnly)}
        </p>
      ) : null}
      {previousValueInput('chathamHouse')}
      <Checkbox
        key={`rule-${initial.chathamHouse}`}
        scope={scope}
        {...chathamHouseCheckbox()}
        defaultChecked={initial.chathamHouse}
        hint={t('The board shows no names beside what was said. We warn you if we find a name in these notes.')}
      />
    </fieldset>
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

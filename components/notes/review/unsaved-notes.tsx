'use client'

import { type ReactNode, useEffect, useState } from 'react'
import {
  type DeviceDraft,
  type DraftPlace,
  notesDraftName,
  readLatestDeviceDraft,
  storeDeviceDraft,
} from '#components/editor/device-draft.ts'
import { Button } from '#components/ui/button.tsx'
import { fieldId, TextArea } from '#components/ui/field.tsx'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { Notice } from '#components/ui/notice.tsx'
import { t } from '#lib/translation/t'

type Props = { who: string; eventId: string; mayEdit: boolean; saved: FormValues; autosaved: string | undefined }

/** Points out changes that only this device has. Editors who can no longer save get their unsaved text to copy. */
export function UnsavedNotes({ who, eventId, mayEdit, saved, autosaved }: Props): ReactNode {
  const name = notesDraftName(eventId)
  const [draft, setDraft] = useState<DeviceDraft>()
  useEffect(() => setDraft(dropSavedDraftsAndRead({ who, name }, saved)), [who, name, saved])

  if (mayEdit)
    return draft ? (
      <Notice tone="warning" title={t('You have unsaved changes on this device.')}>
        {t('Press Edit notes to save or discard them.')}
      </Notice>
    ) : null

  const text = [draft?.markdown ?? autosaved, ...typedValuesOf(draft)].filter(Boolean).join('\n\n')
  if (!text && !draft) return null

  const discard = ({ formId }: DeviceDraft): void => {
    storeDeviceDraft({ who, name }, formId, null)
    setDraft(dropSavedDraftsAndRead({ who, name }, saved))
  }

  return (
    <div className="grid gap-2">
      <TextArea
        name="unsaved"
        label={t('Your unsaved text')}
        hint={t('Copy it, and send it to an organizer.')}
        value={text}
        rows={16}
        readOnly
        className="font-mono"
      />
      {draft ? (
        <p>
          <Button variant="secondary" size="small" onClick={() => discard(draft)}>
            {t('Discard changes')}
          </Button>
        </p>
      ) : null}
    </div>
  )
}

/** The latest unsaved draft. The notes may have a draft's changes by now, as after a save whose answer was lost. */
function dropSavedDraftsAndRead(place: DraftPlace, saved: FormValues): DeviceDraft | undefined {
  const draft = readLatestDeviceDraft(place)
  if (!draft) return undefined

  const isSaved = ([key, value]: [string, string]) =>
    Object.entries(saved).some(([name, text]) => fieldId(name, 'notes') === key && text.trim() === value.trim())
  const hasSavedText = draft.markdown === undefined || draft.markdown.trim() === saved.markdown?.trim()
  if (!hasSavedText || !Object.entries(draft.controls).every(isSaved)) return draft

  storeDeviceDraft(place, draft.formId, null)
  return dropSavedDraftsAndRead(place, saved)
}

/** Such as the link to the slides. A checkbox has nothing to copy. */
const typedValuesOf = (draft: DeviceDraft | undefined): string[] =>
  Object.values(draft?.controls ?? {}).filter((value) => value !== 'true' && value !== 'false')

import { listDeviceTexts, storeDeviceText } from '#components/ui/device-texts.ts'
import { parseInitialFormValues } from '#components/ui/form/edit-conflict.ts'
import type { FormValues } from '#components/ui/form/form-state.ts'

/** Whose changes these are, and to which notes or page. */
export type DraftPlace = { who: string; name: string }

/** The changes in an editor that the server doesn't have. Each open form has its own, so that tabs overwrite nothing. */
export type DeviceDraft = {
  formId: string
  at: number
  /** The text, unless it is saved or autosaved. */
  markdown?: string
  /** The other changed controls, by their keys. */
  controls: FormValues
  /** The hidden fields that say what the changes are based on. */
  base: FormValues
}

// Not translated: a key.
export const notesDraftName = (eventId: string): string => `notes ${eventId}`

export function storeDeviceDraft({ who, name }: DraftPlace, formId: string, draft: DeviceDraft | null): void {
  storeDeviceText({ id: who, isSignedIn: true }, `${name} ${formId}`, draft ? JSON.stringify(draft) : '')
}

/** The drafts of a place and of the places within it, latest first. */
export function listDeviceDrafts({ who, name }: DraftPlace): DeviceDraft[] {
  const drafts = listDeviceTexts(who, `${name} `).map((stored): DeviceDraft => JSON.parse(stored))
  return drafts.toSorted((one, other) => other.at - one.at)
}

export const readLatestDeviceDraft = (place: DraftPlace): DeviceDraft | undefined => listDeviceDrafts(place)[0]

/** The texts that a form for a part of a text has sent, by the ids of their saves. Empty if the field is missing or invalid. */
export const parseSentTexts = ({ sentTexts = '' }: FormValues): FormValues =>
  parseInitialFormValues({ opened: sentTexts }) ?? {}

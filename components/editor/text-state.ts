import type { Root } from 'hast'
import type { Merge } from '#lib/notes/editor/queries'
import type { DiffBlock, TextHistory, VersionItem } from '#lib/site/versions/view'
import type { FormState, FormValues } from '../desk/form-state.ts'
import { openedWith } from '../desk/saved-values.ts'

/** The answer to the form of notes or a page, if it was no successful save. */
export type TextFormState = Omit<FormState, 'confirmation'> & {
  /** For browsers without JavaScript. */
  preview?: Root
  /** What restoring this version would change. */
  compared?: { version: VersionItem; changes: DiffBlock[] }
  isRestored?: boolean
  /** What someone else has saved. It is part of `values` now. */
  merge?: Omit<Merge, 'markdown'>
}

export type TextFormAction = (before: TextFormState, form: FormData) => Promise<TextFormState>

/** What a form shows: the saved values, over them the autosaved text, and over that what was submitted. */
export function textValues(saved: FormValues, { formId, resumed }: TextHistory, state: TextFormState): FormValues {
  const unsaved = resumed && { markdown: resumed.markdown, revision: String(resumed.revision), resumedId: resumed.id }
  return { ...saved, opened: openedWith(saved), formId, resumedId: '', ...unsaved, ...state.values }
}

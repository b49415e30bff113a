import {
  formControlsOf,
  holdsUserInput,
  isCheckable,
  keepsOwnDraft,
  setControlValue,
} from '#components/ui/form-controls.ts'
import { markDraftSubmitted, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import { showToast } from '#components/ui/toasts.ts'
import { hourMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

// Restores the text of a form whose submission caused an error. The text is in this tab’s session storage, so that it
// survives the error page and a reload. Signing out deletes it, like all drafts (components/ui/form-draft-storage.ts). Forms with
// `UnsavedDraft` store their own copy and are skipped.

export type TypedField = { name: string; label: string; value: string }
type SubmittedForm = { path: string; at: number; fields: TypedField[] }

// Not translated: a key.
const storageKey = 'quorum draft of a broken form'
const maxAgeMs = hourMs
const pollIntervalMs = 100
const pollTimeoutMs = 5_000

let lastSubmitted: (SubmittedForm & { isKept: boolean }) | null = null

/** Remembers the values of each submitted form, and restores those of one that failed. Call it once per page. */
export function startFormRecovery(): void {
  if (typeof document === 'undefined') return
  document.addEventListener(
    'submit',
    ({ target }) => {
      if (!(target instanceof HTMLFormElement)) return
      const isKept = keepsOwnDraft(target)
      lastSubmitted = { path: location.pathname, at: Date.now(), fields: readTypedFields(target), isKept }
    },
    true,
  )
  const stored = readStoredForm()
  if (stored?.path === location.pathname) restoreFields(stored.fields)
}

/** Call after an error. Stores the last submitted form's values, and returns the fields that are not empty. */
export function storeFailedForm(): TypedField[] {
  // Saving failed, so forget which draft was submitted. Otherwise the next successful save would delete that draft.
  markDraftSubmitted(null)
  if (lastSubmitted?.path !== location.pathname || !lastSubmitted.fields.some(({ value }) => value.trim() !== ''))
    return []
  if (!lastSubmitted.isKept) storeTabDraft(storageKey, JSON.stringify(lastSubmitted))
  return lastSubmitted.fields.filter(({ value }) => value.trim() !== '')
}

const restorableControlsOf = (form: HTMLFormElement) =>
  formControlsOf(form).filter((one) => one.name !== '' && holdsUserInput(one) && one.autocomplete !== 'one-time-code')

function readTypedFields(form: HTMLFormElement): TypedField[] {
  return restorableControlsOf(form)
    .filter((control) => !isCheckable(control))
    .map((control) => ({
      name: control.name,
      label: control.labels?.[0]?.firstChild?.textContent?.trim() || control.title || control.name,
      value: control.value,
    }))
}

/** Fills in the form once it exists and React has hydrated it, since hydration could reset the values. */
function restoreFields(fields: readonly TypedField[]): void {
  const began = Date.now()
  const timer = setInterval(() => {
    const form = [...document.forms].find((one) =>
      fields.every(({ name }) => restorableControlsOf(one).some((control) => control.name === name)),
    )
    const late = Date.now() - began > pollTimeoutMs
    if (!late && (!form || !Object.keys(form).some((name) => name.startsWith('__react')))) return
    clearInterval(timer)
    if (!form) return
    for (const { name, value } of fields) {
      const control = restorableControlsOf(form).find((one) => one.name === name)
      if (control) setControlValue(control, value)
    }
    storeTabDraft(storageKey, '')
    showToast(t('Your text is back. Please send it again.'))
  }, pollIntervalMs)
}

function readStoredForm(): SubmittedForm | null {
  const stored = JSON.parse(readTabDraft(storageKey) ?? 'null') as SubmittedForm | null
  return stored && Date.now() - stored.at < maxAgeMs ? stored : null
}

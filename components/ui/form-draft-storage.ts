import { tabStorage } from './browser-storage.ts'

// Not translated: a key.
const draftKeyPrefix = 'quorum draft '

/** The session storage key of a draft. It includes the user, so that the next user of this device doesn't see it. */
export function draftKey(who: string, key: string): string {
  return `${draftKeyPrefix}${who} ${key}`
}

export function readTabDraft(name: string): string | null {
  return runIgnoringStorageErrors((storage) => storage.getItem(name))
}

export function storeTabDraft(name: string, text: string): void {
  runIgnoringStorageErrors((storage) => (text === '' ? storage.removeItem(name) : storage.setItem(name, text)))
}

/** Deletes all drafts of this tab. Called on sign-out. */
export function deleteAllDrafts(): void {
  runIgnoringStorageErrors((storage) => {
    for (const name of Object.keys(storage)) if (name.startsWith(draftKeyPrefix)) storage.removeItem(name)
  })
}

// This storage entry holds the key of the draft whose form was last submitted.
const submittedDraftKey = `${draftKeyPrefix}sent`

/** Records the key of the draft whose form was just submitted. Pass null if the submission failed. */
export function markDraftSubmitted(name: string | null): void {
  storeTabDraft(submittedDraftKey, name ?? '')
}

/** Deletes the draft of the submitted form. Call once the form has been saved. */
export function deleteSubmittedDraft(): void {
  const name = readTabDraft(submittedDraftKey)
  if (name !== null) storeTabDraft(name, '')
  markDraftSubmitted(null)
}

/** Runs a storage call and returns null if it throws. Storage can be full or blocked, which only loses the draft. */
function runIgnoringStorageErrors<T>(work: (storage: Storage) => T): T | null {
  const storage = tabStorage()
  if (!storage) return null

  try {
    return work(storage)
  } catch {
    return null
  }
}

/** The name of the DOM event fired on a form once its `markdown` field is autosaved. `detail` is the saved text. */
export const autosavedEvent = 'autosaved'

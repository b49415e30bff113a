import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'

// Stores a guest's personal link to the call in the browser tab where they used it, so that the board can show it. The
// server can't supply the link, because using it doesn't sign the guest in. It is stored like a form's draft, so that
// signing out deletes it.

// Not translated: a storage key.
const storageKeyOf = (eventId: string) => draftKey('guest', `call link ${eventId}`)

export const rememberCallLink = (eventId: string, path: string): void => storeTabDraft(storageKeyOf(eventId), path)

export const forgetCallLink = (eventId: string): void => storeTabDraft(storageKeyOf(eventId), '')

export const readRememberedCallLink = (eventId: string): string | null => readTabDraft(storageKeyOf(eventId))

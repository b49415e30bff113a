import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'

// Stores a guest's personal link to the call in the browser tab where they used it, so that the board can show it. The
// server can't supply the link, unless the browser has that guest's seat. It is stored like a form's draft, so that
// signing out deletes it.

// Not translated: a storage key.
const storageKeyOf = (eventId: string) => draftKey('guest', `call link ${eventId}`)

/** Ends a remembered link that its user doesn't own, so that returning to the call checks no one in. */
export const someoneElseSuffix = '#someone-else'

export const rememberCallLink = (eventId: string, path: string): void => storeTabDraft(storageKeyOf(eventId), path)

export const readRememberedCallLink = (eventId: string): string | null => readTabDraft(storageKeyOf(eventId))

import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'

// A personal link to the call is not a sign-in, so the server can't put it on a guest's board. The tab in which the
// link was used remembers it instead. It is stored like a form's draft, so that signing out deletes it.

const storageKeyOf = (eventId: string) => draftKey('guest', `call link ${eventId}`)

export const rememberCallLink = (eventId: string, path: string): void => storeTabDraft(storageKeyOf(eventId), path)

export const forgetCallLink = (eventId: string): void => storeTabDraft(storageKeyOf(eventId), '')

export const readRememberedCallLink = (eventId: string): string | null => readTabDraft(storageKeyOf(eventId))

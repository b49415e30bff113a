import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'

// Tells the RSVP form that this tab's guest has a topic on the board. The server can't: visitors share a cached page.

// Not translated: a storage key.
const storageKeyOf = (eventId: string) => draftKey('guest', `topic on board ${eventId}`)

export const rememberHasTopicOnBoard = (eventId: string, hasTopic: boolean): void =>
  storeTabDraft(storageKeyOf(eventId), hasTopic ? 'yes' : '')

export const readHasTopicOnBoard = (eventId: string): boolean => Boolean(readTabDraft(storageKeyOf(eventId)))

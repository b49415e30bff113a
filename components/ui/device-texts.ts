import { deviceStorage } from './browser-storage.ts'

// Texts that the server doesn't have yet stay on the device, so that a closed tab or an ended session loses none.
// Each has an entry of its own, since two tabs that rewrote one list would overwrite each other's texts.

/** Whose text it is. `id` is an account's or a participant's, and empty for a visitor. */
export type Author = { id: string; isSignedIn: boolean }

type Entry = { until: number; value: string }

// Not translated: a key.
const keyPrefix = 'quorum text '

const dayMs = 24 * 60 * 60 * 1000

const keyOf = (authorId: string, name: string): string => `${keyPrefix}${authorId} ${name}`

/** Keeps a text for a week, or a day for someone who isn't signed in. An empty value deletes it. */
export function storeDeviceText(author: Author, name: string, value: string): void {
  const key = keyOf(author.id, name)
  const entry: Entry = { until: Date.now() + (author.isSignedIn ? 7 : 1) * dayMs, value }

  try {
    if (value === '') deviceStorage()?.removeItem(key)
    else deviceStorage()?.setItem(key, JSON.stringify(entry))
  } catch {
    // With full storage, the text lasts as long as its page.
  }
}

export function readDeviceText(authorId: string, name: string): string | null {
  return readUnlessExpired(keyOf(authorId, name))
}

/** The values of an author's texts whose names start with `namePrefix`. */
export function listDeviceTexts(authorId: string, namePrefix: string): string[] {
  return keysStartingWith(keyOf(authorId, namePrefix)).flatMap((key) => readUnlessExpired(key) ?? [])
}

/** How many texts these authors, or all, have on this device. Deletes the expired ones on the way. */
export function countDeviceTexts(authorIds?: readonly string[]): number {
  return keysOf(authorIds).filter((key) => readUnlessExpired(key) !== null).length
}

/** Deletes the texts of these authors, or of all. */
export function deleteDeviceTexts(authorIds?: readonly string[]): void {
  for (const key of keysOf(authorIds)) deviceStorage()?.removeItem(key)
}

function keysOf(authorIds: readonly string[] | undefined): string[] {
  return authorIds ? authorIds.flatMap((id) => keysStartingWith(keyOf(id, ''))) : keysStartingWith(keyPrefix)
}

function keysStartingWith(prefix: string): string[] {
  return Object.keys(deviceStorage() ?? {}).filter((key) => key.startsWith(prefix))
}

function readUnlessExpired(key: string): string | null {
  const entry: Entry | null = JSON.parse(deviceStorage()?.getItem(key) ?? 'null')
  if (entry && entry.until > Date.now()) return entry.value

  deviceStorage()?.removeItem(key)
  return null
}

import { dayMs } from '#lib/time/lengths'
import { deviceStorage } from './browser-storage.ts'

// Texts that the server doesn't have yet stay on the device, so that a closed tab or an ended session loses none. So do
// a board's votes and ratings. Each has an entry of its own, since two tabs that rewrote one list would overwrite each
// other's.

/** Whose text it is. `id` is an account's or a participant's, and empty for a visitor. */
export type Author = { id: string; isSignedIn: boolean }

type Entry = { until: number; value: string }

// Not translated: a key.
const keyPrefix = 'quorum text '

const keyOf = (authorId: string, name: string): string => `${keyPrefix}${authorId} ${name}`

/**
 * Keeps a text for a week from `typedAt`, or a day for someone who isn't signed in. An empty value deletes it. Returns
 * false if the storage is blocked or full.
 */
export function storeDeviceText(author: Author, name: string, value: string, typedAt = Date.now()): boolean {
  const storage = deviceStorage()
  const key = keyOf(author.id, name)
  const entry: Entry = { until: typedAt + (author.isSignedIn ? 7 : 1) * dayMs, value }

  try {
    if (value === '') storage?.removeItem(key)
    else storage?.setItem(key, JSON.stringify(entry))
    return Boolean(storage)
  } catch {
    return false
  }
}

/** The values of an author's texts whose names start with `namePrefix`. */
export function listDeviceTexts(authorId: string, namePrefix: string): string[] {
  return keysStartingWith(keyOf(authorId, namePrefix)).flatMap((key) => readUnlessExpired(key) ?? [])
}

/** How many texts anyone has on this device. */
export function countDeviceTexts(): number {
  deleteExpiredDeviceTexts()
  return keysStartingWith(keyPrefix).length
}

export function deleteExpiredDeviceTexts(): void {
  for (const key of keysStartingWith(keyPrefix)) readUnlessExpired(key)
}

export function deleteAllDeviceTexts(): void {
  for (const key of keysStartingWith(keyPrefix)) deviceStorage()?.removeItem(key)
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

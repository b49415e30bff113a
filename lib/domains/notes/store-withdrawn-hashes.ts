import { withdrawnTextHashOf } from '#lib/auth/withdrawn-text-hash'
import type { Tx } from '#lib/db/client'

// The hashes by which notes recognize words and names that have left them, without keeping those.

/** `key` is normalized. With an `id`, it counts only while the board doesn't show that item, or that participant's name. */
export type WithdrawnWords = { id: string | null; key: string }

const maxHashesWithoutId = 1000

const hasId = (entry: string) => entry.includes(':')

/** `idsOf` gives the id of each hash that a key has. That is null for a hash without one. */
export async function readWithdrawnHashes(
  tx: Tx,
  eventId: string,
): Promise<{ idsOf: (key: string) => (string | null)[] }> {
  const byHash = Map.groupBy(await readEntries(tx, eventId), (entry) => entry.split(':').at(-1))
  const entriesOf = (key: string) => (byHash.size > 0 && byHash.get(withdrawnTextHashOf(eventId, key))) || []

  return { idsOf: (key) => entriesOf(key).map((entry) => (hasId(entry) ? entry.slice(0, 36) : null)) }
}

/** The caller has locked the notes. */
export async function addWithdrawnHashes(tx: Tx, eventId: string, words: readonly WithdrawnWords[]): Promise<void> {
  if (words.length === 0) return

  const known = await readEntries(tx, eventId)
  const added = words.map(({ id, key }) => (id ? `${id}:` : '') + withdrawnTextHashOf(eventId, key))
  const all = [...new Set([...known, ...added])]
  if (all.length === known.length) return

  const withdrawnHashes = [...all.filter(hasId), ...all.filter((entry) => !hasId(entry)).slice(-maxHashesWithoutId)]
  await tx.notes.updateMany({ where: { eventId }, data: { withdrawnHashes } })
}

async function readEntries(tx: Tx, eventId: string): Promise<string[]> {
  return (await tx.notes.findUnique({ where: { eventId }, select: { withdrawnHashes: true } }))?.withdrawnHashes ?? []
}

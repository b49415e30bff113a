import { readPrivacy } from '#domains/board/privacy'
import type { Version } from '#domains/notes/text/rules-gone-items'
import { readAllVersions } from '#domains/site/store-text-versions'
import type { Tx } from '#lib/db/client'
import { nameKeyOf, namesAfterActions, type OwnedItem, withoutOwnerNames } from './rules-owner-names.ts'
import { type ParticipantNames, readParticipantNames } from './store.ts'
import { readStoredTexts } from './store-board-texts.ts'
import { addWithdrawnHashes, readWithdrawnHashes } from './store-withdrawn-hashes.ts'

// The names that notes may not have after an action: of people who were erased or hidden, and all under the Chatham House Rule.

/** A change that is about to be stored. */
export type Unnaming = { chathamHouse?: boolean | undefined; erasedIds?: readonly string[] }

type Owners = { unnamed: ParticipantNames[]; shown: ParticipantNames[]; items: OwnedItem[] }

/** Null if the board names everyone. */
async function readOwners(tx: Tx, eventId: string, change: Unnaming): Promise<Owners | null> {
  const chathamHouse = change.chathamHouse ?? (await readPrivacy(tx, eventId)).chathamHouse
  const all = await readParticipantNames(tx, eventId)
  const isUnnamed = ({ id, name, hidden }: ParticipantNames) =>
    chathamHouse || hidden || name === '' || change.erasedIds?.includes(id)
  const { unnamed, shown = [] } = Object.groupBy(all, (one) => (isUnnamed(one) ? 'unnamed' : 'shown'))
  if (!unnamed) return null

  const shownNames = new Map(shown.map(({ id, name }) => [id, name]))
  const items = (await readStoredTexts(tx, eventId)).map(({ text, ownerId }) => ({
    text,
    owner: ownerId ? { id: ownerId, shownName: shownNames.get(ownerId) ?? null } : undefined,
  }))
  return { unnamed, shown, items }
}

const keysOf = ({ names }: ParticipantNames) => names.map(nameKeyOf)

/** Keeps a name's hash apart from that of a line with the same words. */
const asHashed = (key: string) => `name:${key}`

/** Returns a function that takes these names out of a text of the notes. */
export async function readNameFilter(
  tx: Tx,
  eventId: string,
  change: Unnaming = {},
): Promise<(markdown: string) => string> {
  const owners = await readOwners(tx, eventId, change)
  if (!owners) return (markdown) => markdown

  const keys = new Set(owners.unnamed.flatMap(keysOf))
  const ids = new Set(owners.unnamed.map(({ id }) => id))
  const isHashed = await readWithdrawnHashes(tx, eventId, (id) => id !== null && ids.has(id))

  return (markdown) => withoutOwnerNames(markdown, owners.items, (key) => keys.has(key) || !!isHashed?.(asHashed(key)))
}

/**
 * Lets `readNameFilter` know the names that the site wrote, also once they have changed or been erased. The caller has
 * locked the notes.
 */
export async function rememberOwnerNames(tx: Tx, eventId: string, change: Unnaming = {}): Promise<void> {
  const owners = await readOwners(tx, eventId, change)
  if (!owners) return

  const current = await tx.notes.findMany({ where: { eventId }, select: { markdown: true, fromBoard: true } })
  const texts = [...(await readAllVersions(tx, eventId)), ...current]
  const othersKeys = owners.shown.flatMap(keysOf)
  const isOwner = (id: string) => owners.items.some(({ owner }) => owner?.id === id)
  // An action may have had another owner before.
  const written = owners.unnamed.some(({ id }) => isOwner(id))
    ? writtenNamesIn(texts, owners.items).filter(({ key }) => !othersKeys.includes(key))
    : []

  const everything = nameKeyOf(texts.map(({ markdown }) => markdown).join('\n'))
  const names = owners.unnamed.flatMap((one) => [
    ...keysOf(one).flatMap((key) => (isOwner(one.id) || everything.includes(key) ? { id: one.id, key } : [])),
    ...written.filter(({ id }) => id === one.id),
  ])
  const hashed = names.map(({ id, key }) => ({ id, key: asHashed(key) }))
  await addWithdrawnHashes(tx, eventId, hashed)
}

/** The site wrote what follows an action in the board's drafts, and in the text that first had it. */
function writtenNamesIn(texts: readonly Version[], items: readonly OwnedItem[]): { id: string; key: string }[] {
  const seen = new Set<OwnedItem>()

  return texts.flatMap(({ markdown, fromBoard }) =>
    [...namesAfterActions(markdown, items)].flatMap(([item, name]) => {
      const isWritten = fromBoard || !seen.has(item)
      seen.add(item)
      return isWritten && name && item.owner ? { id: item.owner.id, key: nameKeyOf(name) } : []
    }),
  )
}

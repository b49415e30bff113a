import { readPrivacy } from '#domains/board/privacy'
import type { Version } from '#domains/notes/text/rules-gone-items'
import { readAllVersions } from '#domains/site/store-text-versions'
import type { Tx } from '#lib/db/client'
import { makeNameFilter, nameKeyOf, namesAfterActions, type OwnedItem } from './rules-owner-names.ts'
import { type ParticipantNames, readParticipantNames } from './store.ts'
import { readItemRows } from './store-board-texts.ts'
import { addWithdrawnHashes, readWithdrawnHashes } from './store-withdrawn-hashes.ts'

// The names that notes may not have after an action: of people who were erased or hidden, and all under the Chatham House Rule.

/** What makes the board stop naming people, if that is only about to be stored. */
export type PendingChange = { chathamHouse?: boolean | undefined; erasedIds?: readonly string[] }

type Owners = { unnamed: ParticipantNames[]; shown: ParticipantNames[]; items: OwnedItem[]; standInIds: string[] }

/** Null if the board names everyone. */
async function readOwners(tx: Tx, eventId: string, change: PendingChange): Promise<Owners | null> {
  const chathamHouse = change.chathamHouse ?? (await readPrivacy(tx, eventId)).chathamHouse
  const all = await readParticipantNames(tx, eventId)
  const isUnnamed = ({ id, name, hidden }: ParticipantNames) =>
    chathamHouse || hidden || name === '' || change.erasedIds?.includes(id)
  const { unnamed, shown = [] } = Object.groupBy(all, (one) => (isUnnamed(one) ? 'unnamed' : 'shown'))
  if (!unnamed) return null

  const shownNames = new Map(shown.map(({ id, name }) => [id, name]))
  // An export has neither authors nor owners. Under the Rule, no one's name may stay, so the nameless author stands in.
  const standInIds = chathamHouse ? unnamed.flatMap(({ id, name }) => (name === '' ? id : [])) : []
  const items = (await readItemRows(tx, eventId)).map(({ text, action }) => {
    const id = action?.ownerId ?? standInIds.find((one) => one === action?.authorId)
    return { text, owner: id ? { id, shownName: shownNames.get(id) ?? null } : undefined }
  })
  return { unnamed, shown, items, standInIds }
}

const keysOf = ({ names }: ParticipantNames) => names.map(nameKeyOf)

/** Keeps a name's hash apart from that of a line with the same words. */
const keyToHash = (key: string) => `name:${key}`

/** Returns a function that takes these names out of a text of the notes. */
export async function readNameFilter(
  tx: Tx,
  eventId: string,
  change: PendingChange = {},
): Promise<(markdown: string) => string> {
  const owners = await readOwners(tx, eventId, change)
  if (!owners) return (markdown) => markdown

  const keys = new Set(owners.unnamed.flatMap(keysOf))
  const ids = new Set(owners.unnamed.map(({ id }) => id))
  const hashes = await readWithdrawnHashes(tx, eventId)

  const isGoneName = (key: string) => keys.has(key) || hashes.idsOf(keyToHash(key)).some((id) => id && ids.has(id))
  return makeNameFilter(
    owners.items,
    isGoneName,
    owners.shown.map(({ name }) => nameKeyOf(name)),
  )
}

/**
 * Lets `readNameFilter` know the names that the site wrote, also once they have changed or been erased. The caller has
 * locked the notes.
 */
export async function rememberOwnerNames(tx: Tx, eventId: string, change: PendingChange = {}): Promise<void> {
  const owners = await readOwners(tx, eventId, change)
  if (!owners) return

  // The site writes no further name of someone whom the board doesn't name, so once is enough.
  const unnamed = await listNotRemembered(tx, eventId, owners)
  if (unnamed.length === 0) return

  const current = await tx.notes.findMany({ where: { eventId }, select: { markdown: true, fromBoard: true } })
  const texts = [...(await readAllVersions(tx, eventId)), ...current]
  const actions = owners.items.filter(({ owner }) => unnamed.some(({ id }) => id === owner?.id))

  // An action may have had another owner before.
  const othersKeys = owners.shown.flatMap(keysOf)
  const written = writtenNamesIn(texts, actions).filter(({ key }) => !othersKeys.includes(key))

  const everything = nameKeyOf([...new Set(texts.flatMap(({ markdown }) => markdown.split('\n')))].join('\n'))
  const mayBeWritten = (id: string, key: string) =>
    actions.some(({ owner }) => owner?.id === id) || everything.includes(key)
  const present = unnamed.flatMap((one) =>
    keysOf(one).flatMap((key) => (mayBeWritten(one.id, key) ? { id: one.id, key } : [])),
  )

  const names = [...present, ...written].map(({ id, key }) => ({ id, key: keyToHash(key) }))
  await addWithdrawnHashes(tx, eventId, names)
}

async function listNotRemembered(
  tx: Tx,
  eventId: string,
  { unnamed, standInIds }: Owners,
): Promise<ParticipantNames[]> {
  const hashes = await readWithdrawnHashes(tx, eventId)
  const lacksHash = (one: ParticipantNames) => keysOf(one).some((key) => !hashes.idsOf(keyToHash(key)).includes(one.id))

  return unnamed.filter((one) => lacksHash(one) || standInIds.includes(one.id))
}

/** The site wrote what follows an action in the board's drafts, and in the text that first had it. */
function writtenNamesIn(texts: readonly Version[], actions: readonly OwnedItem[]): { id: string; key: string }[] {
  const seen = new Set<OwnedItem>()

  return texts.flatMap(({ markdown, fromBoard }) =>
    [...namesAfterActions(markdown, actions)].flatMap(([action, name]) => {
      const isWritten = fromBoard || !seen.has(action)
      seen.add(action)
      return isWritten && action.owner ? { id: action.owner.id, key: nameKeyOf(name) } : []
    }),
  )
}

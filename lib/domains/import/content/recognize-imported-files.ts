import type { Item } from '#domains/import/planned-item-types'
import type { ImportOptions } from '#domains/import/schema'
import { chosenKindOf } from '#domains/import/sets/organizer-choices'
import { findImportedKeys } from '#domains/import/store'
import type { Tx } from '#lib/db/client'
import { isEventOrPage } from './read-files-into-items.ts'
import type { Plan } from './read-files-into-plan.ts'

// An item's key holds its kind, day and title. These depend on the release, the folder and the organizer's choices.

/** The keys that mark an event's or page's file as imported: at all, and as this kind. */
export function fileKeysOf(item: Item, { hashes }: Plan): string[] {
  const hash = isEventOrPage(item) && hashes.get(item.file)
  return hash ? [`file:${hash}`, `file:${hash}:${item.kind}`] : []
}

/** The keys of the plan's events and pages whose files were imported under another key. */
export async function findImportedUnderOtherKeys(tx: Tx, plan: Plan, options: ImportOptions): Promise<Set<string>> {
  const items = plan.verdicts.map(({ item }) => item).filter(isEventOrPage)
  // With `as`, the organizer can import a text once more as another kind.
  const keysOf = (item: Item) =>
    fileKeysOf(item, plan).slice(chosenKindOf(item.file, options, plan.decisions.get(item.file)?.set) ? 1 : 0)

  const known = await findImportedKeys(tx, items.flatMap(keysOf))
  const isKnown = (item: Item) => keysOf(item).some((key) => known.has(key))
  return new Set(items.filter(isKnown).map(({ key }) => key))
}

import type { PlannedResource, Verdict } from '#domains/import/planned-item-types'
import type { ImportOptions } from '#domains/import/schema'
import { fitIntoEmptyStartHere } from '#domains/resources/library/start-here'
import { lockLibrary } from '#domains/resources/library/store'
import type { Tx } from '#lib/db/client'

/** The new resources that go to “Start here”: a README's first books, unless organizers have chosen something. */
export async function chooseStartHere(
  tx: Tx,
  resources: readonly Verdict<PlannedResource>[],
  { dryRun, draft }: ImportOptions,
): Promise<Verdict<PlannedResource>[]> {
  const books = resources
    .filter(({ item }) => item.readmeBookLine && !item.status)
    .sort((a, b) => Number(a.item.readmeBookLine) - Number(b.item.readmeBookLine))
  if (books.length === 0 || draft) return []

  if (!dryRun) await lockLibrary(tx)
  return fitIntoEmptyStartHere(tx, books)
}

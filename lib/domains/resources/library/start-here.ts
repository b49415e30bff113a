import type { Tx } from '#lib/db/client'
import { fail, ok, type Result } from '#lib/result'
import { joinWithAnd } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { lockLibrary } from './store.ts'
import { listLibraryItems } from './store-library.ts'
import type { LibraryItem } from './view-library.ts'

// “Start here” is the resources and pages that organizers have marked. A marked draft takes a place, so that publishing
// it never makes one too many.

const places = 3

function listMarked(tx: Tx, drafts: boolean): Promise<LibraryItem[]> {
  return listLibraryItems(tx, { start: true, drafts }, 'title', { offset: 0, limit: places })
}

/** The entries that readers see under “Start here”, by title. */
export function listStartHere(tx: Tx): Promise<LibraryItem[]> {
  return listMarked(tx, false)
}

/** As many of `candidates` as there are places, or none if anything is marked already. */
export async function fitIntoEmptyStartHere<T>(tx: Tx, candidates: readonly T[]): Promise<T[]> {
  return (await listMarked(tx, true)).length === 0 ? candidates.slice(0, places) : []
}

/** How many more entries can be marked. Locks the library until commit, so the places stay free. */
export async function lockAndCountFreeStartHerePlaces(tx: Tx): Promise<number> {
  await lockLibrary(tx)
  return places - (await listMarked(tx, true)).length
}

/** Fails if `input` marks an entry, and others than `ownId` have all places. Locks the library until commit. */
export async function lockAndCheckStartHere(
  tx: Tx,
  input: { startHere?: boolean },
  ownId?: string,
): Promise<Result<null>> {
  if (!input.startHere) return ok(null)

  await lockLibrary(tx)
  const others = (await listMarked(tx, true)).filter(({ id }) => id !== ownId)
  if (others.length < places) return ok(null)

  const titles = joinWithAnd(others.map(({ title }) => t('“{text}”', { text: title })))
  const message = t('“Start here” already has three entries: {titles}. Take one out first, or uncheck this box.', {
    titles,
  })
  return fail('conflict', 'start-here-full', message, { fields: { startHere: [message] } })
}

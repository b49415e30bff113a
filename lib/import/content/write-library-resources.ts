import type { Tx } from '#lib/db/client'
import type { PlannedResource, Verdict } from '#lib/import/planned-item-types'
import { guessResourceKind } from '#lib/resources/rules-guess-kind'
import { urlBody } from '#lib/resources/schema'
import { addManyResources, type NewResource } from '#lib/resources/store-bulk-add'
import { addManySuggestions, deleteSuggestionsNowInLibrary } from '#lib/resources/suggestions'
import { t } from '#lib/translation/t'

export function toResourceInput({ title, url, type, author, year, description, tags }: PlannedResource): NewResource {
  const kind = type ?? guessResourceKind(url ?? '', title, description)
  return { title, url: url ?? null, kind, author: author ?? null, year: year ?? null, line: description, tags }
}

/** Excludes would-be library suggestions that have no valid URL, since a suggestion is identified by its URL. */
export function excludeInvalidSuggestions(verdicts: readonly Verdict<PlannedResource>[]): void {
  const note = t('It isn’t for the public yet, and a suggestion needs a web address of up to 500 characters.')
  for (const verdict of verdicts)
    if (verdict.item.status && !urlBody.safeParse(verdict.item).success)
      Object.assign(verdict, { outcome: 'excluded', note })
}

/** Adds resources to the library. Those with a `status` become suggestions for organizers to review instead. */
export async function writeResources(tx: Tx, verdicts: readonly Verdict<PlannedResource>[]): Promise<void> {
  const { open = [], waiting = [] } = Object.groupBy(verdicts, ({ item }) => (item.status ? 'waiting' : 'open'))
  const rowsOf = (some: typeof verdicts) => some.map(({ item }) => toResourceInput(item))
  const saved = await addManyResources(tx, rowsOf(open))
  for (const [at, verdict] of open.entries())
    if (!saved[at]?.added)
      Object.assign(verdict, { outcome: 'repeated', note: t('Another link leads to the same page.') })
  const suggestions = waiting.map(({ item }) => ({
    ...toResourceInput(item),
    folder: item.status === 'draft' ? null : (item.folder ?? item.file),
  }))
  if (waiting.length > 0) await addManySuggestions(tx, suggestions)
  await deleteSuggestionsNowInLibrary(tx)
}

import { importTopics } from '#lib/board/commands-import'
import { localDateOf } from '#lib/dates'
import { readDatabaseTime, type Tx } from '#lib/db/client'
import { noSuchEvent } from '#lib/events/rules'
import { createMissingSeriesEvents } from '#lib/events/series/commands-create-events'
import { patternOf } from '#lib/events/series/rules'
import { lockSeriesAndEvents } from '#lib/events/series/store'
import { newId } from '#lib/ids'
import type { Item, ItemKind, PlannedEntry, Problem, Verdict } from '#lib/import/planned-item-types'
import type { Plan } from '#lib/import/read-files-into-plan'
import type { Comparison } from '#lib/import/report'
import type { ImportOptions } from '#lib/import/schema'
import * as store from '#lib/import/store'
import { formatFileAndLine, type Progress } from '#lib/import/view'
import { batchesOf, yieldIfBusy } from '#lib/import/yield-to-event-loop'
import { renderArticle } from '#lib/markdown/article'
import { upsertEntry } from '#lib/resources/commands-library-pages'
import { findExistingResources } from '#lib/resources/store-bulk-add'
import { fillInTagDefinitions } from '#lib/resources/tags'
import { fail, ok, type Result } from '#lib/result'
import { lockSite } from '#lib/site/store'
import { t } from '#lib/translation/t'
import { type EventTargets, matchEventsWithSite, writeEventsAndNotes, writeSeries } from './match-and-write-events.ts'
import { fileKeysOf, findImportedUnderOtherKeys } from './recognize-imported-files.ts'
import { makePictureSaver } from './save-pictures.ts'
import { skipExistingSiteTexts, writeSiteTexts } from './site-texts.ts'
import { unwrapOrAbort, type WriteContext } from './write-context.ts'
import { excludeInvalidSuggestions, toResourceInput, writeResources } from './write-library-resources.ts'

type ItemOf<K extends ItemKind> = Extract<Item, { kind: K }>

function newItemsOfKind<K extends ItemKind>(verdicts: readonly Verdict[], kind: K): Verdict<ItemOf<K>>[] {
  return verdicts.filter(
    (verdict): verdict is Verdict<ItemOf<K>> => verdict.outcome === 'new' && verdict.item.kind === kind,
  )
}

/**
 * The key that marks an item as imported; later imports skip items with a known key. A changed site text gets a new
 * key, and so does a suggested link that is now to be published, so both can be imported again.
 */
function importedKeyOf(item: Item): string {
  if (item.kind === 'text') return `${item.key}:${item.text}`
  return item.kind === 'resource' && item.status ? `${item.key}:suggested` : item.key
}

/**
 * Compares a plan's items with the site and, except in a dry run, writes the new ones. If it returns a failure, the
 * caller must roll back the transaction.
 */
export async function importItems(
  tx: Tx,
  plan: Plan,
  options: ImportOptions & { siteZone: string; legacyItems?: readonly Item[] },
  onProgress: (progress: Progress) => void,
): Promise<Result<Comparison>> {
  const { dryRun, eventId = null } = options
  // Work on a copy, since the transaction may be retried and needs the unchanged plan.
  const verdicts = plan.verdicts.map((verdict) => ({ ...verdict, item: { ...verdict.item } }))
  const problems: Problem[] = []
  const known = await findImportedUnderOtherKeys(tx, plan, options, options.legacyItems ?? [])
  for (const verdict of verdicts)
    if (verdict.outcome === 'new' && known.has(verdict.item.key)) verdict.outcome = 'known'
  const eventTargets = await markAlreadyExistingItems(tx, verdicts, problems)
  const withdrawn = findObsoleteVideoCallWarnings(plan, eventTargets)
  const boards = newItemsOfKind(verdicts, 'topic').length > 0 ? await store.listBoardsAcceptingTopics(tx, eventId) : []
  const [board] = boards
  if (newItemsOfKind(verdicts, 'topic').length > 0 && eventId && board?.id !== eventId) return noSuchEvent()
  const withoutBoard = board ? [] : newItemsOfKind(verdicts, 'topic')
  for (const verdict of withoutBoard) Object.assign(verdict, { outcome: 'unusable', note: noBoard() })
  if (dryRun) {
    await skipExistingSiteTexts(tx, newItemsOfKind(verdicts, 'text'), options.replaceTexts ?? false)
    return ok({ verdicts, boards, problems, withdrawn })
  }
  const [unplaced] = withoutBoard
  if (unplaced && !verdicts.some(({ outcome }) => outcome === 'new')) return fail('invalid', 'answer-needed', noBoard())
  if (unplaced) problems.push({ file: unplaced.item.file, line: null, message: noBoard() })

  const writing = { tx, now: await readDatabaseTime(tx), draft: options.draft ?? false }
  const savePictures = makePictureSaver(tx, plan.source, problems)
  const total = verdicts.filter(({ outcome }) => outcome === 'new').length
  let done = 0
  const advance = async (count: number) => {
    const shouldReport = Math.floor(done / 50) !== Math.floor((done + count) / 50)
    done += count
    if (shouldReport) onProgress({ done, total })
    await yieldIfBusy()
  }

  // Write resources first, so that `[[links]]` in the texts can resolve to them.
  for (const batch of batchesOf(newItemsOfKind(verdicts, 'resource'))) {
    await writeResources(tx, batch)
    await advance(batch.length)
  }
  for (const { item } of newItemsOfKind(verdicts, 'entry')) {
    await savePictures(item)
    await writeLibraryPage(writing, item, options.siteZone)
    await advance(1)
  }
  await fillInTagDefinitions(
    tx,
    newItemsOfKind(verdicts, 'tag').map(({ item: { title, definition, source, stage } }) => ({
      name: title,
      definition,
      source,
      stage,
    })),
  )
  await writeEvents(writing, verdicts, eventTargets, async (item) => {
    await savePictures(item)
    await advance(1)
  })

  // Write site texts and board topics last, since the locks on the Site row and the board block other requests.
  if (newItemsOfKind(verdicts, 'text').length > 0) {
    await lockSite(tx)
    await skipExistingSiteTexts(tx, newItemsOfKind(verdicts, 'text'), options.replaceTexts ?? false)
  }
  const keys = verdicts
    .filter(({ outcome }) => outcome === 'new' || outcome === 'known')
    .flatMap(({ item }) => [importedKeyOf(item), ...fileKeysOf(item, plan)])
  const texts = newItemsOfKind(verdicts, 'text').map(({ item }) => item)
  for (const item of texts) await savePictures(item)
  if (texts.length > 0) await writeSiteTexts(writing, texts)
  await store.recordImportedKeys(tx, keys)
  if (board) {
    const topics = newItemsOfKind(verdicts, 'topic').map(({ item: { title, details, votes } }) => ({
      title,
      details,
      interest: votes,
    }))
    const added = await importTopics(tx, board.id, topics)
    if (!added.ok) return added
  }
  if (total > 0) onProgress({ done: total, total })
  return ok({ verdicts, boards, problems, withdrawn })
}

const noBoard = () => t('Topics need the board of an upcoming event. Create the event first.')

/**
 * Finds the "only guests see the call" warnings that no longer apply. If an event already exists, only its notes are
 * imported, and not its call details.
 */
function findObsoleteVideoCallWarnings({ verdicts, problems }: Plan, eventTargets: EventTargets): Set<Problem> {
  const keys = new Set([...eventTargets].flatMap(([{ key }, { exists: isThere }]) => (isThere ? key : [])))
  const origins = new Set(verdicts.flatMap(({ item }) => (keys.has(item.key) ? formatFileAndLine(item) : [])))
  return new Set(
    problems.filter((problem) => origins.has(formatFileAndLine(problem)) && problem.code === 'guests-only'),
  )
}

/** Marks items as `known` if they were imported before or the site has them. Returns the id to use for each event. */
async function markAlreadyExistingItems(
  tx: Tx,
  verdicts: readonly Verdict[],
  problems: Problem[],
): Promise<EventTargets> {
  // A link that was published once, and perhaps deleted, doesn't come back as a suggestion.
  const keysOf = ({ item }: Verdict) =>
    item.kind === 'resource' && item.status ? [item.key, importedKeyOf(item)] : [importedKeyOf(item)]
  const imported = await store.findImportedKeys(tx, verdicts.flatMap(keysOf))
  const { series, entries } = await store.listSeriesAndPageTitles(tx)
  for (const verdict of verdicts)
    if (verdict.outcome === 'new' && keysOf(verdict).some((key) => imported.has(key))) verdict.outcome = 'known'
  for (const verdict of newItemsOfKind(verdicts, 'series')) {
    const { title, pattern, startTime } = verdict.item
    const isSame = (own: (typeof series)[number]) =>
      own.title === title && own.startTime === startTime && patternOf(own.rule).weekday === pattern.weekday
    if (series.some(isSame)) verdict.outcome = 'known'
  }
  // Skip the upcoming dates of a series that the site has: they already exist, and may have been edited.
  const ownSeries = new Map(
    verdicts.flatMap(({ item, outcome }) =>
      item.kind === 'series' && outcome === 'known' ? [[item.key, item.from]] : [],
    ),
  )
  for (const verdict of newItemsOfKind(verdicts, 'event')) {
    const { key = '', date = '' } = verdict.item.series ?? {}
    if (date >= (ownSeries.get(key) ?? '9999')) verdict.outcome = 'known'
  }
  const pages = new Set(entries.flatMap(({ kind, title, day }) => [`${kind}:${title}:${day}`, `${kind}:${title}:`]))
  for (const verdict of newItemsOfKind(verdicts, 'entry')) {
    const { type, title, day = '' } = verdict.item
    if (pages.has(`${type}:${title}:${day}`)) verdict.outcome = 'known'
  }
  for (const batch of batchesOf(newItemsOfKind(verdicts, 'resource'))) {
    const found = await findExistingResources(
      tx,
      batch.map(({ item }) => toResourceInput(item)),
    )
    for (const [index, verdict] of batch.entries()) if (found[index]) verdict.outcome = 'known'
  }
  excludeInvalidSuggestions(newItemsOfKind(verdicts, 'resource'))
  return matchEventsWithSite(tx, newItemsOfKind(verdicts, 'event'), problems)
}

async function writeLibraryPage(
  { tx, now, draft }: WriteContext,
  entry: PlannedEntry,
  siteZone: string,
): Promise<void> {
  const {
    type: kind,
    title,
    description,
    author = null,
    day = localDateOf(now, siteZone),
    sources,
    ideas,
    tags,
  } = entry
  const publishedAt = draft || entry.status ? null : new Date(Math.min(Date.parse(`${day}T12:00Z`), now.getTime()))
  const text = unwrapOrAbort(entry, renderArticle(entry.markdown))
  const dates = { publishedAt, day, placeholderDay: entry.day ? null : day }
  await upsertEntry(tx, { id: newId(), ...dates, kind, title, description, author, sources, ideas, tags, text })
}

async function writeEvents(
  writing: WriteContext,
  verdicts: readonly Verdict[],
  eventTargets: EventTargets,
  before: (item: Item) => Promise<void>,
): Promise<void> {
  const { tx, now } = writing
  const leftOut = Map.groupBy(
    verdicts.flatMap(({ item, outcome }) => (item.kind === 'event' && outcome !== 'new' && item.series) || []),
    ({ key }) => key,
  )
  const seriesIds = new Map<string, string>()
  for (const { item } of newItemsOfKind(verdicts, 'series'))
    seriesIds.set(
      item.key,
      await writeSeries(
        writing,
        item,
        (leftOut.get(item.key) ?? []).map(({ date }) => date).filter((date) => date >= item.from),
      ),
    )
  await writeEventsAndNotes(writing, eventTargets, seriesIds, before)
  // Create the series' upcoming events now. If the hourly series job created them, they would trigger webhooks.
  for (const id of seriesIds.values()) {
    const locked = await lockSeriesAndEvents(tx, id)
    if (locked) await createMissingSeriesEvents(tx, locked.series, now)
  }
}

import { attendanceCount, boardDependentAttendance } from '#domains/events/attendance/store'
import { calendarHost } from '#domains/events/calendar/queries'
import { readLogo } from '#domains/site/store'
import { isMembersOnly } from '#domains/site/view'
import type { Tx } from '#lib/db/client'
import { withoutHiddenComments } from '#lib/markdown/comments'
import {
  exportFormat,
  formatVersions,
  type ListName,
  listNames,
  manifestFile,
  picturePathOf,
  type SiteRecord,
} from './schema.ts'
import { readPicture } from './store.ts'
import * as store from './store-private-data.ts'
import { listEvents, listPages } from './store-public-content.ts'
import { type ExportFile, logoFileNameOf, streamFileFromBatches } from './view-export-files.ts'
import { markdownOf } from './view-markdown.ts'
import { peopleCsv, rsvpsCsv, subscriptionsCsv } from './view-spreadsheets.ts'
import { fileNameOf, type StaticPage, staticEventPage, staticLibraryPage } from './view-static-pages.ts'

const prettyJson = (value: unknown) => `${JSON.stringify(value, null, 2)}\n`

/** Yields the files of private/: all data as JSON, plus people as CSV and drafts as Markdown. */
export async function* privateFiles(tx: Tx): AsyncGenerator<ExportFile> {
  const site = await store.readSiteRecord(tx)
  const logo = await readLogo(tx)
  yield {
    path: 'site.json',
    content: prettyJson(site && { ...exportedSettingsOf(site), logo: logo && logoFileNameOf(logo.type) }),
  }
  if (logo) yield { path: logoFileNameOf(logo.type), content: logo.bytes }
  yield* jsonAndPictureFiles(tx)
  yield { path: 'people.csv', content: streamFileFromBatches(store.listPeople(tx), peopleCsv) }
  yield {
    path: 'subscribers.csv',
    content: streamFileFromBatches(store.readTableInBatches(tx, 'subscribers'), subscriptionsCsv),
  }
  yield { path: 'rsvps.csv', content: streamFileFromBatches(store.listRsvps(tx), rsvpsCsv) }
  for await (const batch of listEvents(tx, 'drafts', attendanceCount))
    yield* batch.map((event) =>
      exportFileOfDraft(`event-${fileNameOf(event)}`, staticEventPage(event, site?.hourCycle ?? 'h12')),
    )
  for await (const batch of listPages(tx, 'drafts'))
    yield* batch.map((page) => exportFileOfDraft(`page-${fileNameOf(page)}`, staticLibraryPage(page)))
  // The manifest comes last, so that an incomplete export can't be imported.
  const version = formatVersions[site?.access ?? 'public']
  yield { path: manifestFile, content: prettyJson({ format: exportFormat, version }) }
}

/** A public site's export keeps to the fields of version 1. */
function exportedSettingsOf(site: Omit<SiteRecord, 'logo'>): object {
  const { access: _access, memberDomains: _domains, ...ofVersion1 } = site
  return isMembersOnly(site) ? site : ofVersion1
}

function exportFileOfDraft(name: string, staticPage: StaticPage): ExportFile {
  return { path: `drafts/${name}.md`, content: markdownOf({ ...staticPage, path: `drafts/${name}` }) }
}

/** Yields one JSON file per list of records (people.json, events.json, …), then the pictures that they refer to. */
async function* jsonAndPictureFiles(tx: Tx): AsyncGenerator<ExportFile> {
  const unused = new Map(
    (await Array.fromAsync(store.readTableInBatches(tx, 'pictures'))).flat().map((one) => [one.id, one]),
  )
  const all = [...unused.values()]
  async function* linesOf(name: ListName): AsyncGenerator<string[]> {
    for await (const batch of store.readTableInBatches(tx, name, boardDependentAttendance)) {
      const lines = batch.map((record) => JSON.stringify(toExportRecord(record)))
      for (const [id] of lines.join().matchAll(/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g)) unused.delete(id)
      yield lines
    }
  }
  for (const name of listNames)
    if (name !== 'pictures') yield { path: `${name}.json`, content: streamJsonArray(linesOf(name)) }
  const used = all.filter(({ id }) => !unused.has(id))
  yield { path: 'pictures.json', content: streamJsonArray([used.map((picture) => JSON.stringify(picture))]) }
  for (const { id } of used)
    for (const size of ['large', 'small'] as const) {
      const content = await readPicture(tx, id, size)
      if (content) yield { path: picturePathOf(id, size), content }
    }
}

/** Prepares a row for export. Fills in a missing event UID, and strips hidden comments, which an import would show. */
function toExportRecord({ shown, ...found }: store.RecordRow<ListName>): object {
  const record: Record<string, unknown> = found
  if (record.uid === null) record.uid = `${record.id}@${calendarHost()}`
  if (shown) record[shown.field] = withoutHiddenComments({ markdown: String(record[shown.field]), tree: shown.tree })
  return record
}

/** A JSON array with a record on each line, for `grep` and `diff`. */
async function* streamJsonArray(batches: AsyncIterable<string[]> | Iterable<string[]>): AsyncGenerator<string> {
  let before = '[\n'
  for await (const lines of batches) {
    if (lines.length === 0) continue
    yield before + lines.join(',\n')
    before = ',\n'
  }
  yield before === ',\n' ? '\n]\n' : '[]\n'
}

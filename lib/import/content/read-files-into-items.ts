import { stripVTControlCharacters } from 'node:util'
import { makeLinkedFileResolver } from '#lib/import/files/linked-file-resolver'
import { UnreadableError } from '#lib/import/files/unreadable-file-errors'
import { detectDayMonthOrders, timeZonesDeclaredIn } from '#lib/import/find-dates-and-times'
import { decodeText } from '#lib/import/formats/decode-text'
import { formatOf, hasKnownExtension } from '#lib/import/formats/detect-file-format'
import { extractEmbeddedPictures } from '#lib/import/markdown/embedded-pictures'
import { pictureFile, textFile } from '#lib/import/markdown/to-site-markdown'
import type { Item, Problem, Question, ReaderContext, Source, SourceFile } from '#lib/import/planned-item-types'
import type { ImportOptions } from '#lib/import/schema'
import {
  formatMegabytes,
  itemKinds,
  kindNames,
  limits,
  maxBytes,
  type Progress,
  type Report,
  tooManyBytes,
} from '#lib/import/view'
import { yieldIfBusy } from '#lib/import/yield-to-event-loop'

export type SiteContext = { now: Date; timeZone: string }

/** The result of reading all files. `pictures` are those that were embedded in the texts. */
export type Content = {
  items: Item[]
  problems: Problem[]
  questions: Question[]
  files: Report['files']
  pictures: Map<string, SourceFile>
  /** Maps the path of each private file to the reason why it is private. */
  privateFiles: Map<string, string>
}

/** Matches repository files, such as a license or a template, that are not about the community. */
const repositoryFile =
  /(?:^|\/)(?:(?:contributing|licen[cs]e|copying|changelog|\w*[-_]?template)\.\w+|(?:package|package-lock|tsconfig)\.json|robots\.txt)$|(?:^|\/)_?(?:templates|layouts|includes)\//i

/** Whether `file` is `path` itself or inside that folder. An empty `path` matches every file. */
export function isWithinPath(file: string, path: string): boolean {
  return path === '' || file === path || file.startsWith(path.endsWith('/') ? path : `${path}/`)
}

export async function readFilesIntoItems(
  source: Source,
  options: ImportOptions,
  site: SiteContext,
  onProgress: (progress: Progress) => void,
): Promise<Content> {
  const content: Content = {
    items: [],
    problems: [...source.problems],
    questions: [],
    files: [],
    pictures: new Map(),
    privateFiles: new Map(),
  }
  const { texts, orders, zones } = await decodeTextFiles(source, content)
  // Ambiguous dates and times use the date order or time zone of the other files, if those all agree.
  const dayFirst = options.dates ? options.dates === 'day-first' : (onlyValueOf(orders) ?? null)
  const zone = options.timeZone ?? onlyValueOf(zones)
  const find = makeLinkedFileResolver(source.files.map(({ path }) => path))
  const counts = Object.fromEntries(itemKinds.map((kind) => [kind, 0])) as Report['added']
  for (const [at, { file, text }] of texts.entries()) {
    await yieldIfBusy()
    if (at % 100 === 99) onProgress({ done: at, total: texts.length, reading: true })
    const problemsBefore = content.problems.length
    const asked = new Set<Question['name']>()
    const reading: ReaderContext = {
      ...{ file, root: source.name ?? '', now: site.now, dayFirst, timeZone: zone ?? site.timeZone },
      inVault: source.vaults.some((vault) => isWithinPath(file, vault)),
      find: (target) => (content.pictures.has(target) ? target : find(target, file)),
      warn: (line, message) => void content.problems.push({ file, line, message }),
      markPrivate: (reason) => void content.privateFiles.set(file, reason),
      ask(name, line, example) {
        if (asked.has(name) || (name === 'dates' ? dayFirst !== null : zone !== undefined)) return
        asked.add(name)
        const message =
          name === 'dates'
            ? `Does “${example}” begin with the day or the month?`
            : `Which time zone is “${example}” in?`
        content.questions.push({ name, file, line, message })
      },
    }
    const chosen = options.as?.findLast(({ path }) => isWithinPath(file, path))?.kind
    const { items = [], as = null } =
      (await formatOf(source.name === null && !formatOf(file, text) ? '.txt' : file, text)?.read(
        text,
        reading,
        chosen,
      )) ?? {}
    if (as) content.files.push({ file, as })
    if (items.length === 0 && content.problems.length === problemsBefore)
      reading.warn(null, 'We found nothing to import in this file.')
    for (const item of items) {
      content.items.push(item)
      if (++counts[item.kind] <= limits.items[item.kind]) continue
      const most = `${limits.items[item.kind].toLocaleString('en-US')} ${kindNames[item.kind].many}`
      throw new UnreadableError(
        source.name ?? file,
        `This has more than ${most}. Split it, and import each part.`,
        'import-too-large',
      )
    }
  }
  return content
}

const onlyValueOf = <T>(values: ReadonlySet<T>) => (values.size === 1 ? [...values][0] : undefined)

/** Decodes the readable files and reports the others. Also collects the date orders and time zones that they use. */
async function decodeTextFiles(source: Source, { problems, pictures }: Content) {
  const wanted = source.files.filter(({ path: file, size }) => {
    const message = source.name === null ? null : skipReasonOf(file, size, source)
    if (message) problems.push({ file, line: null, message })
    return message === null
  })
  if (wanted.reduce((sum, { size }) => sum + size, 0) > limits.textBytes)
    throw new UnreadableError(
      source.name ?? '',
      `This has more than ${formatMegabytes(limits.textBytes)} of text. Split it, and import each part.`,
      'import-too-large',
    )
  const [texts, orders, zones] = [[] as { file: string; text: string }[], new Set<boolean>(), new Set<string>()]
  for (const { path: file, read } of wanted) {
    const decoded = decodeText(await read())
    const text = decoded && (/\.(?:ics|json)$/i.test(file) ? decoded : extractEmbeddedPictures(decoded, pictures))
    await yieldIfBusy()
    if (!text?.trim()) {
      problems.push({
        file,
        line: null,
        message: text === null ? 'This file has bytes that aren’t text. Save it in UTF-8.' : 'This file is empty.',
      })
      continue
    }
    texts.push({ file, text: stripVTControlCharacters(text) })
    if (textFile.test(file) || source.name === null)
      for (const order of detectDayMonthOrders(`${file} ${text.replace(/https?:\S+/g, '')}`)) orders.add(order)
    for (const zone of timeZonesDeclaredIn(text)) zones.add(zone)
  }
  return { texts, orders, zones }
}

/**
 * Returns the warning that says why a file in a folder is skipped, or null if the file is to be read. Returns '' for a
 * picture, which is skipped without a warning.
 */
function skipReasonOf(file: string, size: number, { vaults }: Source): string | null {
  if (pictureFile.test(file)) return ''
  if (/\.xlsx$/i.test(file)) return 'If this is a list of people, import it by itself, and say whether they agreed.'
  if (!hasKnownExtension(file)) return 'We don’t read this kind of file, so we left it out.'
  if (repositoryFile.test(file) && !vaults.some((vault) => isWithinPath(file, vault)))
    return 'This seems to be about the files, not the community. To import it, choose it by itself.'
  return size > maxBytes ? tooManyBytes : null
}

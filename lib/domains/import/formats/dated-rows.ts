import type { List, ListItem, Paragraph, PhrasingContent, RootContent, Table, TableRow } from 'mdast'
import { findDate, findDateInContext, findLabeledDate, findYear } from '#domains/import/find-dates-and-times'
import type { FoundDate } from '#domains/import/planned-item-types'
import {
  dateInBulletOf,
  factLabels,
  findLabeledDateTimeAndPlace,
  isOnlyDate,
  weekday,
} from '#domains/import/sets/meeting-dates'
import { textNode, textOf, withChildren } from '#lib/markdown/syntax-tree-helpers'

/** A table's cell with its column's label, or the first paragraph of a list item. */
export type Cell = { label: string; text: string; nodes: PhrasingContent[] }

/** A date, and the text that it stands in. */
type RowDate = { text: string; written: FoundDate }

/** A table row, list item or paragraph. `details` are its further paragraphs and bullets. */
type Row = { node: TableRow | ListItem | Paragraph; cells: Cell[]; details: RootContent[]; date: RowDate | undefined }
export type DatedRow = Row & { date: RowDate }

/** Words that make a date something other than a meeting's day. */
const otherDate = String.raw`\b(?:published|publication|posted|added|updated|released?|accessed|retrieved|deadline|due|since|joined)\b`
const otherDateLabel = new RegExp(otherDate, 'i')
const otherDateLead = new RegExp(String.raw`${otherDate}(?: on| by)?\W*$`, 'i')

export const isDated = (row: Row): row is DatedRow => row.date !== undefined

/** Whether a cell is the row's number, in a column such as "#". */
export const isNumberCell = ({ label, text }: Cell): boolean =>
  /^(?:(?:\w+ )?#|№|n[or]\.?|number)$/i.test(label) && /^#?\d{1,4}\.?$/.test(text)

/** Whether no word but a weekday comes before a row's date. */
export function beginsWithDate({ cells, date }: Row): boolean {
  const whole = cells.map(({ text }) => text).join(' ')
  const at = date ? whole.indexOf(date.written.text) : -1
  return at >= 0 && !/\p{L}/u.test(whole.slice(0, at).replace(weekday, ''))
}

/** The rows of a list or table, and none of another block. `year` is the year mentioned above it. */
export function rowsIn(block: RootContent, year: number | undefined, { underEvents = false } = {}): Row[] {
  if (block.type === 'table') return rowsOfTable(block, year)
  return block.type === 'list' ? block.children.flatMap((item) => rowsOfItem(item, year, underEvents)) : []
}

function cellOf(label: string, written: PhrasingContent[]): Cell {
  const nodes = written.filter((node, at) => !isReplacedDate(node, written[at + 1]))
  return { label, nodes, text: nodes.map(textOf).join('').replace(/\s+/g, ' ').trim() }
}

/** The old day of a meeting that was moved: struck through, with the new one after it. */
function isReplacedDate(node: PhrasingContent, next: PhrasingContent | undefined): boolean {
  return node.type === 'delete' && Boolean(next && onlyDateIn(textOf(node)) && findDate(textOf(next)))
}

function rowsOfTable({ children: [header, ...rows] }: Table, year: number | undefined): Row[] {
  const labels = header?.children.map((cell) => textOf(cell).replace(/:$/, '')) ?? []

  return rows.map((node) => {
    const cells = node.children.map(({ children }, at) => cellOf(labels[at] ?? '', children))
    return { node, cells, details: [], date: dateOfCells(cells, year) }
  })
}

function dateOfCells(cells: readonly Cell[], year: number | undefined): RowDate | undefined {
  const possible = cells.filter(({ label }) => !otherDateLabel.test(label))
  const labeled = possible.filter(({ label, text }) => factLabels.date.test(label) && /\d/.test(text))
  const inLabeled = labeled.map(({ text }) => dateIn(text, year, findLabeledDate)).find(Boolean)
  if (inLabeled) return inLabeled

  const dates = possible.flatMap(({ text }) => dateIn(text, year) ?? [])
  return dates.find(isOnlyDate) ?? dates[0]
}

/** An item is a row, unless it only groups dated items, as "2024" does. Under Events, it may have rows inside. */
function rowsOfItem(node: ListItem, year: number | undefined, underEvents: boolean): Row[] {
  const [first, ...others] = node.children
  const cell = cellOf('', first?.type === 'paragraph' ? first.children : [])
  const details = first?.type === 'paragraph' ? others : node.children
  const innerRows = (options = {}) => details.flatMap((block) => rowsIn(block, findYear(cell.text) ?? year, options))

  const date =
    dateIn(cell.text, year) ??
    (/\p{L}/u.test(cell.text) ? dateOfDetails(details, year) : undefined) ??
    (underEvents ? anyDateIn(cell.text, year) : undefined)
  const row = { node, cells: [cell], details, date }
  if (!date) {
    const grouped = innerRows({ underEvents })
    return grouped.some(isDated) ? grouped : [row]
  }

  // Elsewhere, dates within an item are often the days of one event.
  if (!underEvents) return [row]

  const otherDays = innerRows()
    .filter(isDated)
    .filter((inner) => inner.date.written.dates[0] !== date.written.dates[0])
  if (otherDays.length === 0) return [row]

  const taken = new Set(otherDays.map((inner) => inner.node))
  return [{ ...row, details: details.flatMap((block) => withoutRows(block, taken)) }, ...otherDays]
}

function dateOfDetails(details: readonly RootContent[], year: number | undefined): RowDate | undefined {
  const isGroup = details.flatMap((block) => textOf(block).split('\n')).filter(findDate).length > 1
  if (isGroup) return undefined

  const paragraphs = details.filter(({ type }) => type === 'paragraph')
  const line = findLabeledDateTimeAndPlace(details).date ?? dateInBulletOf(details)
  return dateIn(line?.text ?? paragraphs.map(textOf).join(' '), year)
}

/**
 * The paragraphs that are written like a list's items: "2024-03-02: Kettles", or a title with its date on the next line.
 * A list right below one belongs to it.
 */
export function datedParagraphsIn(blocks: readonly RootContent[]): DatedRow[] {
  return blocks.flatMap((node, at) => {
    const row = node.type === 'paragraph' && (rowWithLeadingDate(node) ?? rowWithDateBelowTitle(node))
    if (!row) return []

    const next = blocks[at + 1]
    return next?.type === 'list' ? { ...row, details: [...row.details, next] } : row
  })
}

function rowWithLeadingDate(node: Paragraph): DatedRow | undefined {
  const cell = cellOf('', node.children)
  const [lead = ''] = cell.text.split(/: | \p{Pd} /u, 1)
  const [first] = node.children
  const isOneLink = node.children.length === 1 && first?.type === 'link'
  const emphasized = first?.type === 'emphasis' || first?.type === 'strong' ? textOf(first) : ''
  const date = onlyDateIn(emphasized) ?? onlyDateIn(lead) ?? (isOneLink ? leadingDateIn(lead) : undefined)
  const hasMoreDates = () => textOf(node).split('\n', 20).slice(1).some(findDate)
  if (!date || hasMoreDates()) return undefined

  return { node, cells: [cell], details: [], date: { ...date, text: cell.text } }
}

function rowWithDateBelowTitle(node: Paragraph): DatedRow | undefined {
  const date = onlyDateIn(textOf(node).split(/\n+/, 2)[1] ?? '')
  const end = node.children.findIndex((child) => textOf(child).includes('\n'))
  const last = node.children[end]
  if (!date || !last) return undefined

  const title = [...node.children.slice(0, end), textNode(textOf(last).split('\n', 1).join())]
  const rest = [textNode(textOf(last).replace(/^.*\n/, '')), ...node.children.slice(end + 1)]
  return { node, cells: [cellOf('', title)], details: [withChildren(node, rest)], date }
}

function leadingDateIn(text: string): RowDate | undefined {
  const date = dateIn(text, undefined)
  return date && text.startsWith(date.written.text) ? date : undefined
}

function onlyDateIn(text: string): RowDate | undefined {
  const date = text.length <= 60 ? dateIn(text, undefined) : undefined
  return date && isOnlyDate(date) ? date : undefined
}

/** A text's date, unless it follows a word such as "published". */
function dateIn(text: string, year: number | undefined, find = findDate): RowDate | undefined {
  const date = anyDateIn(text, year, find)
  if (!date) return undefined

  const [before = ''] = withoutUrls(text).split(date.written.text, 1)
  return otherDateLead.test(before.slice(-30)) ? undefined : date
}

export const withoutUrls = (text: string): string => text.replace(/https?:\S+/g, '')

function anyDateIn(text: string, year: number | undefined, find = findDate): RowDate | undefined {
  const words = withoutUrls(text)
  // `findDate` reads only a text's beginning, so also give it the words around each year.
  const years = words.length > 200 ? [...words.matchAll(/(?:19|20)\d\d|\d\/\d\d?\/\d\d/g).take(10)] : []
  const parts = years.map(({ index }) => words.slice(Math.max(0, index - 40), index + 40))
  const found = [...parts, words].values().map(find).find(Boolean) ?? findDateOfYear(words, year)
  if (!found) return undefined

  // The date library reads the end of "Part 2 9 Jan 2024" as the days from 2 to 9.
  const afterNumber = /^\d\d? (\d.*)/.exec(found.text)?.[1]
  const written = (afterNumber && find(afterNumber)) || found
  return { text, written }
}

/** Finds "March 2" or "24-03-02", which are dates only if the year is known. */
function findDateOfYear(words: string, year: number | undefined): FoundDate | null {
  const [text, shortYear, rest] = /(?<![\d-])(\d\d)(-\d\d-\d\d)(?![\d-])/.exec(words) ?? []
  const full = year && Number(shortYear) === year % 100 && findDate(`${year}${rest}`)
  return text && full ? { ...full, text } : findDateInContext(words, { year })
}

/** What is left of a block without these rows. A table's header or a year alone is nothing. */
export function withoutRows(block: RootContent, taken: ReadonlySet<RootContent>): RootContent[] {
  if (taken.has(block)) return []
  if (block.type === 'list') return withoutItems(block, taken)
  if (block.type !== 'table') return [block]

  const rows = block.children.filter((row) => !taken.has(row))
  return rows.slice(1).some(({ children }) => children.some((cell) => cell.children.length > 0))
    ? [withChildren(block, rows)]
    : []
}

function withoutItems(list: List, taken: ReadonlySet<RootContent>): List[] {
  const restOf = ({ children }: ListItem) => children.flatMap((block) => withoutRows(block, taken))
  const items = list.children
    .filter((item) => !taken.has(item))
    .map((item) => withChildren(item, restOf(item)))
    .filter((item) => !/^\d{4}:?$/.test(textOf(item)))
  return items.length > 0 ? [withChildren(list, items)] : []
}

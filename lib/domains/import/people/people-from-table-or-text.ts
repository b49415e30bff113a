import { setImmediate as pause } from 'node:timers/promises'
import { maxColumns, type Row, tooManyRowsError, unreadableFileError } from '#domains/import/rules-table-rows'
import type { ImportOptions } from '#domains/import/schema'
import { type Columns, columnKinds, maxRows, type StatusColumn } from '#domains/import/view'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { parsePastedLine } from './pasted-line.ts'
import { personEntriesOf, shorten } from './person-entries.ts'
import type { Remark } from './remarks.ts'
import type { PersonEntry } from './rules.ts'
import { findHeader, guessColumns } from './rules-guess-columns.ts'
import { headingsByLine, headingsOfTable } from './rules-headings.ts'
import { joinWrappedLines, type PastedLine } from './rules-pasted-lines.ts'
import { maySayNo } from './rules-status-in-words.ts'
import { columnRulesOf, statusColumnRulesOf } from './rules-status-keywords.ts'
import {
  type ColumnStatuses,
  isHigherPriorityStatus,
  normalizeCellValue,
  readColumnStatuses,
} from './rules-statuses.ts'
import { joinWords } from './rules-words.ts'
import { readSignUpTimes } from './sign-up-times.ts'
import { type PersonWithWords, readWordsAsColumns } from './words-as-columns.ts'

/** The people in a file, before they are compared with the site. `remarks` quote what is in no entry. */
export type PeopleList = {
  headers: string[]
  columns: Columns
  statusColumns: StatusColumn[]
  entries: PersonEntry[]
  remarks: Remark[]
}

/** The options for reading a list of people. With `eventId` they are that event's guests, otherwise subscribers. */
export type ListOptions = Pick<ImportOptions, 'columns' | 'meanings' | 'eventId' | 'dates' | 'askAboutWords'>

type RowStatus = Pick<PersonEntry, 'status' | 'note'>

const defaultStatus: RowStatus = { status: 'yes', note: '' }

/** Reads the people in a table. Columns that the organizer chose override the guessed ones. */
export async function peopleFromTable(
  all: readonly Row[],
  options: ListOptions,
  warnings: string[] = [],
): Promise<Result<PeopleList>> {
  const header = findHeader(all)
  const below = header ? all.slice(all.indexOf(header) + 1) : all
  const width = all.reduce((most, { cells }) => Math.max(most, cells.findLastIndex(Boolean) + 1), 0)
  if (width > maxColumns)
    return unreadableFileError(
      t('This table has more than {most} columns. Delete the ones you don’t need.', { most: maxColumns }),
    )
  const titles = Array.from({ length: width }, (_, at) => header?.cells[at] ?? '')
  const sample = below.filter(hasAtSign).slice(0, 1000)
  const guessed = guessColumns(titles, sample, width)
  const columns = { ...guessed }
  for (const kind of columnKinds) columns[kind] = options.columns?.[kind] ?? guessed[kind]
  const { byLine, headings } = headingsOfTable(all, header, columns.status)
  const missing = Math.max(...Object.values(columns))
  if (missing > width) return noSuchColumn(missing, width)
  // Drop repeated header rows, which concatenated files have.
  const emailTitle = titles[columns.email - 1]
  const rows = below.filter(
    ({ line, cells }) => byLine.has(line) && (!emailTitle || cells[columns.email - 1] !== emailTitle),
  )
  const unread = [columns.email, columns.name, columns.lastName, columns.status === 0 ? guessed.status : 0]
  const read = await readStatusColumns(rows.filter(hasAtSign), titles, unread, options)
  if (!read.ok) return read

  const withStatus = rows.map((row) => ({ ...row, ...rowStatusOf(row.cells, read.value) }))
  const waiting = withStatus.filter(({ status }) => status === 'waitlist')
  const times = await readSignUpTimes({ titles, rows, waiting }, options.dates, warnings)

  const written = withStatus.values().flatMap(({ line, cells, status, note }): PersonWithWords[] => {
    const [address = '', nameCell = '', last = ''] = columnKinds.map((kind) => cells[columns[kind] - 1])
    const first = nameInCell(nameCell)
    const statusInfo = { line, status, note, waitsSince: times.get(line), heading: byLine.get(line) }
    const name = first.endsWith(` ${last}`) ? first : `${first} ${last}`.trim()
    const isPlain = !/[<:;,]/.test(address) && address.split('@').length <= 2
    const found = isPlain ? [] : parsePastedLine(address)
    const words = maySayNo(name) ? name : ''
    if (found.length === 0) return [{ ...statusInfo, name, address, words }]
    return found.map((one) => ({
      ...one,
      ...statusInfo,
      name: name || one.name,
      words: joinWords([words, one.words]),
      statusCountsForPrograms: false,
    }))
  })
  const listed = await readListedPeople(written, headings, width, options)
  if (!listed.ok) return listed

  const statusColumns = [
    ...read.value.map(({ statuses: _statuses, ...column }) => column),
    ...listed.value.statusColumns,
  ]
  const stray = options.meanings?.find(
    ({ column }) => column > width && !statusColumns.some((one) => one.column === column),
  )
  if (stray) return noSuchColumn(stray.column, width)

  const headers = titles.map((title, at) => shorten(header ? title : (sample[0]?.cells[at] ?? '')))
  return ok({ ...listed.value, headers, columns, statusColumns })
}

const noSuchColumn = (column: number, last: number) =>
  fail('invalid', 'no-such-column', t('There’s no column {column}. The last one is {last}.', { column, last }))

/** The name in a cell that may be `Name <address>`. A cell with several people has no one name. */
function nameInCell(cell: string): string {
  if (!cell.includes('@') || !cell.includes('<')) return cell

  const [only, other] = parsePastedLine(cell)
  return only && !other ? only.name : ''
}

const hasAtSign = ({ cells }: Row) => cells.some((cell) => cell.includes('@'))

type ReadColumn = StatusColumn & ColumnStatuses

/**
 * Finds the columns that may say who opted out or isn't coming. `unread` lists columns to skip, such as email and name.
 * The organizer can override that by choosing one as the status column, or by giving its values a meaning.
 */
async function readStatusColumns(
  rows: readonly Row[],
  titles: readonly string[],
  unread: readonly number[],
  { columns, meanings = [], eventId }: ListOptions,
): Promise<Result<ReadColumn[]>> {
  const found: ReadColumn[] = []
  for (const [at, title] of titles.entries()) {
    const column = at + 1
    const decisions = meanings.filter((one) => one.column === column)
    const isChosen = column === columns?.status
    if (unread.includes(column) && !isChosen && decisions.length === 0) continue
    await pause()
    const reading = (isChosen ? statusColumnRulesOf : columnRulesOf)(title, Boolean(eventId))
    const cells = rows.map((row) => row.cells[at] ?? '')
    const read = readColumnStatuses(cells, reading, decisions, Boolean(eventId))
    if (!read) continue
    const listed = new Set(read.values.map(({ value }) => normalizeCellValue(value)))
    const stray = decisions.find(({ value }) => value !== undefined && !listed.has(normalizeCellValue(value)))
    if (stray)
      return fail(
        'invalid',
        'no-such-value',
        t('Column {column} has no value “{value}”.', { column, value: stray.value ?? '' }),
      )
    found.push({ column, header: shorten(title, 200), ...read })
  }
  return ok(found)
}

/** A row's status, with a note that quotes the cell it comes from. */
function rowStatusOf(cells: readonly string[], columns: readonly ReadColumn[]): RowStatus {
  return columns.reduce((statusInfo, { column, header, statuses }) => {
    const cell = cells[column - 1] ?? ''
    const status = statuses.get(normalizeCellValue(cell)) ?? 'unknown'
    if (!isHigherPriorityStatus(status, statusInfo.status)) return statusInfo
    return { status, note: describeCell(column, shorten(header), shorten(cell)) }
  }, defaultStatus)
}

/** Reads the people in lines of text. `header` is a row that only says that addresses follow. */
export async function peopleFromText(text: string, options: ListOptions, header?: Row): Promise<Result<PeopleList>> {
  // Refuse an overlong list early, by counting @ signs. Allow two per person, since a name can repeat the address.
  if (text.split('@', 2 * maxRows + 2).length > 2 * maxRows + 1) return tooManyRowsError()

  // An address above the header is part of a title.
  const start = header?.line ?? 0
  const isSkipped = (line: string, at: number) => at + 1 === start || (at < start && line.includes('@'))
  const lines = joinWrappedLines(text.split('\n').map((line, at) => (isSkipped(line, at) ? '' : line)))
  const headings = headingsByLine(lines)
  const written = lines.values().flatMap(({ line, text }) => {
    const people = headings.has(line) ? parsePastedLine(text) : []
    return people.map((one) => ({
      ...one,
      ...defaultStatus,
      line: line + one.linesBefore,
      heading: headings.get(line),
    }))
  })

  // A line of text is read like a table of two columns: name and address.
  const read = await readListedPeople(
    written,
    lines.filter(({ line }) => !headings.has(line)),
    2,
    options,
  )
  if (!read.ok) return read
  return ok({ ...read.value, headers: [], columns: { email: 0, name: 0, lastName: 0, status: 0 } })
}

/** What tables and text share. `headings` are the lines that are about no single person. */
async function readListedPeople(
  written: IteratorObject<PersonWithWords>,
  headings: readonly PastedLine[],
  width: number,
  options: ListOptions,
): Promise<Result<Omit<PeopleList, 'headers' | 'columns'>>> {
  const listed: PersonWithWords[] = []
  for (const person of written) {
    if (listed.push(person) > maxRows) return tooManyRowsError()
    if (listed.length % 1000 === 0) await pause()
  }

  const { people, statusColumns, remarks } = await readWordsAsColumns(listed, headings, width, options)
  return ok({ entries: await personEntriesOf(people, Boolean(options.eventId)), statusColumns, remarks })
}

function describeCell(column: number, header: string, value: string): string {
  if (header) return value ? t('“{header}” is “{value}”', { header, value }) : t('“{header}” is empty', { header })
  return value ? t('Column {column} is “{value}”', { column, value }) : t('Column {column} is empty', { column })
}

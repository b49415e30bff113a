import { setImmediate as pause } from 'node:timers/promises'
import { mayBeAddress } from '#domains/import/rules-addresses'
import { maxColumns, type Row, tooManyRowsError, unreadableFileError } from '#domains/import/rules-table-rows'
import type { ImportOptions } from '#domains/import/schema'
import { anyDate, type Columns, columnKinds, maxRows, type StatusColumn } from '#domains/import/view'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { parsePastedLine } from './pasted-line.ts'
import { maxWordsLength, personEntriesOf, shorten } from './person-entries.ts'
import type { Remark } from './remarks.ts'
import type { PersonEntry } from './rules.ts'
import { findHeader, guessColumns } from './rules-guess-columns.ts'
import { joinWrappedLines, type PastedLine, withoutListMark } from './rules-pasted-lines.ts'
import { maySayNo } from './rules-status-in-words.ts'
import { type ColumnRules, columnRulesOf, statusColumnRulesOf } from './rules-status-keywords.ts'
import {
  type ColumnStatuses,
  isHigherPriorityStatus,
  isPlainWords,
  normalizeCellValue,
  readColumnStatuses,
} from './rules-statuses.ts'
import { hasAddressInCell, listLineOf, personAboveByLine } from './rules-table-lines.ts'
import { isPhoneNumber, joinWords } from './rules-words.ts'
import { readHeadings } from './rules-words-above.ts'
import { readSignUpTimes } from './sign-up-times.ts'
import { headingColumnOf, type PersonWithWords, readWordsAsColumns } from './words-as-columns.ts'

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

/** A line of text is read like a table of two columns: name and address. */
const textWidth = 2

/**
 * Reads the people in a table. Columns that the organizer chose override the guessed ones.
 * @param textLines - the lines of a text file
 */
export async function peopleFromTable(
  all: readonly Row[],
  options: ListOptions,
  warnings: string[] = [],
  textLines: readonly string[] = [],
): Promise<Result<PeopleList>> {
  const header = findHeader(all)
  const below = header ? all.slice(all.indexOf(header) + 1) : all
  const width = all.reduce((most, { cells }) => Math.max(most, cells.findLastIndex(Boolean) + 1), 0)
  if (width > maxColumns)
    return unreadableFileError(
      t('This table has more than {most} columns. Delete the ones you don’t need.', { most: maxColumns }),
    )
  const titles = Array.from({ length: width }, (_, at) => header?.cells[at] ?? '')
  const sample = below.filter(hasAddressInCell).slice(0, 1000)
  const guessed = guessColumns(titles, sample, width)
  const columns = { ...guessed }
  for (const kind of columnKinds) columns[kind] = options.columns?.[kind] ?? guessed[kind]
  const missing = Math.max(...Object.values(columns))
  if (missing > width) return noSuchColumn(missing, width)

  const personAbove = personAboveByLine(below, textLines)
  const lines = all.map((row) => listLineOf(row, { header, statusColumn: columns.status, personAbove }))
  const { byLine, headings } = readHeadings(lines, headingMeaningsOf(options, width), options.askAboutWords)
  // For programs, such a row stays one without an address, and the person above is imported as before.
  const isPersonsOwn = ({ line }: Row) => options.askAboutWords === true && personAbove.has(line)
  const rowsBelow = Map.groupBy(below.filter(isPersonsOwn), ({ line }) => personAbove.get(line))

  // Drop repeated header rows, which concatenated files have.
  const emailTitle = titles[columns.email - 1]
  const rows = below.filter(
    (row) => byLine.has(row.line) && !isPersonsOwn(row) && (!emailTitle || row.cells[columns.email - 1] !== emailTitle),
  )
  const unread = [columns.email, columns.name, columns.lastName, columns.status === 0 ? guessed.status : 0]
  const read = await readStatusColumns(
    rows.filter(hasAddressInCell),
    { titles, unread, hasNames: columns.name > 0 },
    options,
  )
  if (!read.ok) return read

  const withStatus = rows.map((row) => ({ ...row, ...rowStatusOf(row.cells, read.value) }))
  const waiting = withStatus.filter(({ status }) => status === 'waitlist')
  const times = await readSignUpTimes({ titles, rows, waiting }, options.dates, warnings)

  const written = withStatus.values().flatMap(({ line, cells, status, note }): PersonWithWords[] => {
    const otherCells = options.askAboutWords ? otherCellsOf(cells, columns) : ''
    const ofRow = { line, status, note, waitsSince: times.get(line), otherCells, ...byLine.get(line) }
    return peopleInRow(cells, columns, rowsBelow.get(line)).map((person) => ({ ...person, ...ofRow }))
  })
  const listed = await readListedPeople(written, headings, width, options)
  if (!listed.ok) return listed

  const statusColumns = [
    ...read.value.map(({ statuses: _statuses, ...column }) => column),
    ...listed.value.statusColumns,
  ]
  // The columns of headings and of unclear lines come and go with the answers, so those are never refused.
  const known = [...statusColumns.map(({ column }) => column), headingColumnOf(width), headingColumnOf(width) + 1]
  const stray = options.meanings?.find(({ column }) => column > width && !known.includes(column))
  if (stray) return noSuchColumn(stray.column, width)

  const headers = titles.map((title, at) => shorten(header ? title : (sample[0]?.cells[at] ?? '')))
  return ok({ ...listed.value, headers, columns, statusColumns })
}

const noSuchColumn = (column: number, last: number) =>
  fail('invalid', 'no-such-column', t('There’s no column {column}. The last one is {last}.', { column, last }))

const headingMeaningsOf = ({ meanings = [] }: ListOptions, width: number) =>
  meanings.filter(({ column }) => column === headingColumnOf(width))

type PersonInRow = Pick<PersonWithWords, 'name' | 'address' | 'words' | 'label'>

/** A row has several people if its cell for the address has. */
function peopleInRow(cells: readonly string[], columns: Columns, rowsBelow: readonly Row[] = []): PersonInRow[] {
  const [address = '', nameCell = '', last = ''] = columnKinds.map((kind) => cells[columns[kind] - 1])
  const first = nameInCell(withoutListMark(nameCell))
  const name = first.endsWith(` ${last}`) ? first : `${first} ${last}`.trim()
  const words = [maySayNo(name) ? name : '', ...rowsBelow.flatMap((row) => row.cells)]

  const isPlain = !/[<:;,]/.test(address) && address.split('@').length <= 2
  const found = isPlain ? [] : parsePastedLine(address)
  if (found.length === 0) return [{ name, address, words: joinWords(words) }]

  return found.map((one) => ({
    name: name || one.name,
    address: one.address,
    label: one.label,
    words: joinWords([...words, one.words]),
  }))
}

/** The cells that aren't imported. Words come before numbers and codes, and are cut so that all of them fit. */
function otherCellsOf(cells: readonly string[], { email, name, lastName }: Columns): string {
  const others = cells.filter((cell, at) => cell && ![email, name, lastName].includes(at + 1))
  const { words = [], codes = [] } = Object.groupBy(others, (cell) => (isPlainWords(cell) ? 'words' : 'codes'))
  const length = Math.min(60, Math.max(20, Math.floor(maxWordsLength / words.length) - 2))

  return [...words, ...codes.slice(0, 3)].map((cell) => shorten(cell, length)).join(', ')
}

/** The name in a cell that may be `Name <address>`. A cell with several people has no one name. */
function nameInCell(cell: string): string {
  if (!mayBeAddress(cell) || !cell.includes('<')) return cell

  const [only, other] = parsePastedLine(cell)
  return only && !other ? only.name : ''
}

type ReadColumn = StatusColumn & ColumnStatuses

/**
 * Finds the columns that may say who opted out or isn't coming. `unread` lists columns to skip, such as email and name.
 * The organizer can override that by choosing one as the status column, or by giving its values a meaning.
 */
async function readStatusColumns(
  rows: readonly Row[],
  { titles, unread, hasNames }: { titles: readonly string[]; unread: readonly number[]; hasNames: boolean },
  { columns, meanings = [], eventId, askAboutWords = false }: ListOptions,
): Promise<Result<ReadColumn[]>> {
  const found: ReadColumn[] = []
  for (const [at, title] of titles.entries()) {
    const column = at + 1
    const decisions = meanings.filter((one) => one.column === column)
    const isChosen = column === columns?.status
    if (unread.includes(column) && !isChosen && decisions.length === 0) continue
    await pause()
    const cells = rows.map((row) => row.cells[at] ?? '')
    const usual = (isChosen ? statusColumnRulesOf : columnRulesOf)(title, Boolean(eventId))
    const isBesideAddress = askAboutWords && !isChosen && !title
    const reading = isBesideAddress ? rulesWithoutHeader(usual, cells, hasNames) : { ...usual, askAboutWords }
    const read = readColumnStatuses(cells, reading, decisions, Boolean(eventId))
    if (!read) continue
    const listed = new Set(read.values.map(({ value }) => normalizeCellValue(value)))
    // Release 0.14.0 took phone numbers for dates.
    if (isBesideAddress) listed.add(anyDate)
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

/** Without a header, words in a column are words beside the address, unless they may be the names. */
function rulesWithoutHeader(usual: ColumnRules, cells: readonly string[], hasNames: boolean): ColumnRules {
  const filled = cells.filter(Boolean)
  const numbersRows = cells.every((cell, at) => cell === String(at + 1))
  if (numbersRows || filled.every(isPhoneNumber)) return { asks: 'never' }

  const hasWords = filled.some((cell) => /\p{L}/u.test(cell) && isPlainWords(cell))
  const mayBeNames = !hasNames && filled.length === cells.length
  const statusIn: ColumnRules['statusIn'] = (cell) => (isPhoneNumber(cell) ? ['yes', cell] : undefined)
  return hasWords && !mayBeNames ? { asks: 'always', statusIn } : usual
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
  const isSkipped = (line: string, at: number) => at + 1 === start || (at < start && mayBeAddress(line))
  const kept = text.split('\n').map((line, at) => (isSkipped(line, at) ? '' : line))
  const lines = joinWrappedLines(kept, options.askAboutWords).map(({ line, text, isAboutAbove }) => {
    const lastLine = line + text.split('\n').length - 1
    return { line, text, lastLine, isAboutAbove, hasAddress: mayBeAddress(text), isCell: false }
  })
  const { byLine, headings } = readHeadings(lines, headingMeaningsOf(options, textWidth), options.askAboutWords)
  const written = lines.values().flatMap(({ line, text }) => {
    const people = byLine.has(line) ? parsePastedLine(text) : []
    return people.map((one) => ({ ...one, ...defaultStatus, ...byLine.get(line), line: line + one.linesBefore }))
  })

  const read = await readListedPeople(written, headings, textWidth, options)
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
  return ok({ entries: await personEntriesOf(people, options), statusColumns, remarks })
}

function describeCell(column: number, header: string, value: string): string {
  if (header) return value ? t('“{header}” is “{value}”', { header, value }) : t('“{header}” is empty', { header })
  return value ? t('Column {column} is “{value}”', { column, value }) : t('Column {column} is empty', { column })
}

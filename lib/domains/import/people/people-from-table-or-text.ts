import { setImmediate as pause } from 'node:timers/promises'
import { mayBeAddress } from '#domains/import/rules-addresses'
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
import { joinWrappedLines, type PastedLine } from './rules-pasted-lines.ts'
import { hasAddressInCell, listLineOf, personAboveByLine } from './rules-table-lines.ts'
import { readHeadings } from './rules-words-above.ts'
import { readSignUpTimes } from './sign-up-times.ts'
import { otherCellsOf, peopleInRow } from './table-row.ts'
import { defaultStatus, readStatusColumns, rowStatusOf } from './table-status-columns.ts'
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

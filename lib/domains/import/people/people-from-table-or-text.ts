import { setImmediate as pause } from 'node:timers/promises'
import { stripVTControlCharacters } from 'node:util'
import { type Mailbox, parseEmailAddressList } from '#domains/import/formats/email-addresses'
import { type PastedPerson, parsePastedLine } from '#domains/import/formats/pasted-line'
import { maxColumns, type Row, tooManyRowsError, unreadableFileError } from '#domains/import/rules-table-rows'
import type { ImportOptions } from '#domains/import/schema'
import { type Columns, columnKinds, maxRows, type StatusColumn } from '#domains/import/view'
import { personName } from '#domains/people/person/schema'
import { fail, ok, type Result } from '#lib/result'
import { emailAddress, prose } from '#lib/text/schemas'
import { t, tField } from '#lib/translation/t'
import { compareWaitingTimes, type PersonEntry } from './rules.ts'
import { findHeader, guessColumns } from './rules-guess-columns.ts'
import { columnRulesOf, personStatusOfCell, statusColumnRulesOf } from './rules-status-keywords.ts'
import {
  type ColumnStatuses,
  isHigherPriorityStatus,
  normalizeCellValue,
  readColumnStatuses,
} from './rules-statuses.ts'
import { readSignUpTimes } from './sign-up-times.ts'

/** The people in a file, before they are compared with the site. */
export type PeopleList = { headers: string[]; columns: Columns; statusColumns: StatusColumn[]; entries: PersonEntry[] }

/** The options for reading a list of people. With `eventId` they are that event's guests, otherwise subscribers. */
export type ListOptions = Pick<ImportOptions, 'columns' | 'meanings' | 'eventId' | 'dates'>

type RowStatus = Pick<PersonEntry, 'status' | 'note'>
type ListedPerson = Mailbox & RowStatus & Pick<PersonEntry, 'line' | 'waitsSince'>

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
  const last = Math.max(...Object.values(columns), ...(options.meanings ?? []).map(({ column }) => column))
  if (last > width)
    return fail(
      'invalid',
      'no-such-column',
      t('There’s no column {column}. The last one is {last}.', { column: last, last: width }),
    )
  // Drop repeated header rows, which concatenated files have.
  const emailTitle = titles[columns.email - 1]
  const rows = below.filter(({ cells }) => !emailTitle || cells[columns.email - 1] !== emailTitle)
  const unread = [columns.email, columns.name, columns.lastName, columns.status === 0 ? guessed.status : 0]
  const read = await readStatusColumns(rows.filter(hasAtSign), titles, unread, options)
  if (!read.ok) return read

  const withStatus = rows.map((row) => ({ ...row, ...rowStatusOf(row.cells, read.value) }))
  const waiting = withStatus.filter(({ status }) => status === 'waitlist')
  const times = await readSignUpTimes({ titles, rows, waiting }, options.dates, warnings)

  const written = withStatus.values().flatMap(({ line, cells, status, note }) => {
    const [address = '', nameCell = '', last = ''] = columnKinds.map((kind) => cells[columns[kind] - 1])
    const first = nameInCell(nameCell)
    const statusInfo = { line, status, note, waitsSince: times.get(line) }
    const name = first.endsWith(` ${last}`) ? first : `${first} ${last}`.trim()
    const isPlain = !/[<:;,]/.test(address) && address.split('@').length <= 2
    const found = isPlain ? [] : parseEmailAddressList(address)
    if (found.length === 0) return [{ ...statusInfo, name, address }]
    return found.map((one) => ({ ...statusInfo, name: name || one.name, address: one.address }))
  })
  const headers = titles.map((title, at) => shorten(header ? title : (sample[0]?.cells[at] ?? '')))
  const statusColumns = read.value.map(({ statuses: _statuses, ...column }) => column)
  const entries = await personEntriesOf(written, options)
  return entries.ok ? ok({ headers, columns, statusColumns, entries: entries.value }) : entries
}

/** The name in a cell that may be `Name <address>`. A cell with several people has no one name. */
function nameInCell(cell: string): string {
  if (!cell.includes('@') || !cell.includes('<')) return cell

  const [only, other] = parseEmailAddressList(cell)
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

/** A line can carry a status, as in `ana@example.org (unsubscribed)`. That is no part of the name. */
function withStatusOfLine({ name, address, remark }: PastedPerson, forGuests: boolean): Mailbox & RowStatus {
  const [label = ''] = name.split(':')
  const marks = [name, label, /\(([^()]*)\)$/.exec(name)?.[1] ?? '', remark, ...remark.split(/[(),;|\t]| [-–—] /, 20)]
  const found = marks.flatMap((mark) => {
    const status = personStatusOfCell(mark, forGuests)
    return status ? { mark: mark.replace(/^\P{L}+|[()]/gu, '').trim(), status } : []
  })
  const chosen = found.find(({ status }) => status !== 'yes') ?? found[0]
  if (!chosen) return { name, address, ...defaultStatus }

  const { mark, status } = chosen
  const rest = personStatusOfCell(name, forGuests) ? '' : name.replace(`(${mark})`, '').replace(`${mark}:`, '').trim()
  return { name: rest, address, status, note: t('Marked “{mark}”', { mark: shorten(mark) }) }
}

export async function peopleFromText(text: string, options: ListOptions): Promise<Result<PeopleList>> {
  // Refuse an overlong list early, by counting @ signs. Allow two per person, since a name can repeat the address.
  if (text.split('@', 2 * maxRows + 2).length > 2 * maxRows + 1) return tooManyRowsError()
  const peopleIn = (line: string) => parsePastedLine(line).map((one) => withStatusOfLine(one, Boolean(options.eventId)))
  const written = text
    .split('\n')
    .values()
    .flatMap((line, at) => (line ? peopleIn(line).map((one) => ({ ...one, line: at + 1 })) : []))
  const entries = await personEntriesOf(written, options)
  const columns = { email: 0, name: 0, lastName: 0, status: 0 }
  return entries.ok ? ok({ headers: [], columns, statusColumns: [], entries: entries.value }) : entries
}

async function personEntriesOf(
  listed: IteratorObject<ListedPerson>,
  { eventId }: ListOptions,
): Promise<Result<PersonEntry[]>> {
  const written = listed.take(maxRows + 1).toArray()
  if (written.length > maxRows) return tooManyRowsError()
  const entries: PersonEntry[] = []
  const firsts = new Map<string, PersonEntry>()
  for (const one of written) {
    // Yield, so that the server can answer other requests.
    if (entries.length % 1000 === 999) await pause()
    const entry = personEntryOf(one)
    const first = firsts.get(entry.email)
    entries.push(
      first ? { ...entry, outcome: 'repeated', note: t('Same address as line {line}', { line: first.line }) } : entry,
    )
    if (first) {
      first.name ||= entry.name
      if (compareWaitingTimes(entry, first) < 0) first.waitsSince = entry.waitsSince
      if (isHigherPriorityStatus(entry.status, first.status, Boolean(eventId)))
        Object.assign(first, { status: entry.status, note: entry.note })
    } else if (entry.outcome === 'new') firsts.set(entry.email, entry)
  }
  return ok(entries)
}

function describeCell(column: number, header: string, value: string): string {
  if (header) return value ? t('“{header}” is “{value}”', { header, value }) : t('“{header}” is empty', { header })
  return value ? t('Column {column} is “{value}”', { column, value }) : t('Column {column} is empty', { column })
}

const shorten = (text: string, most = 60) => (text.length > most ? `${text.slice(0, most - 1).toWellFormed()}…` : text)
const cleanName = prose(tField('The name'), 60, 'one').pipe(personName)

function personEntryOf({
  line,
  name: given,
  address,
  status,
  note: statusInfo,
  waitsSince,
}: ListedPerson): PersonEntry {
  // Other guests can see names, so drop a name that contains an email address.
  const name =
    !given || /\S@\S/.test(given)
      ? ''
      : (cleanName.safeParse(shorten(stripVTControlCharacters(given).replace(/[\s\p{Cc}]+/gu, ' '))).data ?? '')
  // Strip quotes: Outlook puts them around addresses, and spreadsheets mark text with an apostrophe.
  const email = emailAddress.safeParse(address.slice(0, 300).replace(/^['‘“]|['’”.]$/g, '')).data
  const entry = { line, name, status, waitsSince }
  if (email) return { ...entry, email, outcome: 'new', note: statusInfo }
  const note = address
    ? t('“{address}” isn’t an email address.', { address: shorten(address) })
    : t('The email address is missing.')
  return { ...entry, email: '', outcome: 'unusable', note, hasTypo: address.includes('@') }
}

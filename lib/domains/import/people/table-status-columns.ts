import { setImmediate as pause } from 'node:timers/promises'
import type { Row } from '#domains/import/rules-table-rows'
import type { ImportOptions } from '#domains/import/schema'
import { anyDate, type StatusColumn } from '#domains/import/view'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { shorten } from './person-entries.ts'
import type { PersonEntry } from './rules.ts'
import { type ColumnRules, columnRulesOf, statusColumnRulesOf } from './rules-status-keywords.ts'
import {
  type ColumnStatuses,
  isHigherPriorityStatus,
  isPlainWords,
  normalizeCellValue,
  readColumnStatuses,
} from './rules-statuses.ts'
import { isPhoneNumber } from './rules-words.ts'

type RowStatus = Pick<PersonEntry, 'status' | 'note'>

export const defaultStatus: RowStatus = { status: 'yes', note: '' }

type ReadColumn = StatusColumn & ColumnStatuses

/**
 * Finds the columns that may say who opted out or isn't coming. `unread` lists columns to skip, such as email and name.
 * The organizer can override that by choosing one as the status column, or by giving its values a meaning.
 */
export async function readStatusColumns(
  rows: readonly Row[],
  { titles, unread, hasNames }: { titles: readonly string[]; unread: readonly number[]; hasNames: boolean },
  {
    columns,
    meanings = [],
    eventId,
    askAboutWords = false,
  }: Pick<ImportOptions, 'columns' | 'meanings' | 'eventId' | 'askAboutWords'>,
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
    // An existing program may answer for this column's phone numbers as if they were dates.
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
export function rowStatusOf(cells: readonly string[], columns: readonly ReadColumn[]): RowStatus {
  return columns.reduce((statusInfo, { column, header, statuses }) => {
    const cell = cells[column - 1] ?? ''
    const status = statuses.get(normalizeCellValue(cell)) ?? 'unknown'
    if (!isHigherPriorityStatus(status, statusInfo.status)) return statusInfo
    return { status, note: describeCell(column, shorten(header), shorten(cell)) }
  }, defaultStatus)
}

function describeCell(column: number, header: string, value: string): string {
  if (header) return value ? t('“{header}” is “{value}”', { header, value }) : t('“{header}” is empty', { header })
  return value ? t('Column {column} is “{value}”', { column, value }) : t('Column {column} is empty', { column })
}

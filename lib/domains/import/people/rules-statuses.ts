import { anyDate, anyOther, maxStatusValueLength, type StatusDecision, type StatusValue } from '#domains/import/view'
import {
  type ColumnRules,
  findOptOutWords,
  findRefusalWords,
  personStatusOfCell,
  type Status,
  yesOrNoIn,
} from './rules-status-keywords.ts'

/** The most values that the preview lists for a column. Beyond that, unknown values are grouped as one. */
const maxListed = 12

const isBlank = (cell: string) => /^(?:|-|null|\\N|n\/a|0000-00-00.*)$/i.test(cell)
const isNegativeStatus = (status: Status | undefined) => status === 'no' || status === 'unsubscribed'

const dateForms = [
  /^\d{1,4}([-/.]) ?\w{1,3}\1 ?\d{1,4}(?!\d|\.\d)/,
  // Matches "June 18, 2025", "June 2025" and "2025年6月".
  /^\D{0,30}\d\d?\D{1,20}20\d\d\b|^\p{L}{3,12} 20\d\d\b|^20\d\d\D/u,
  // Matches a Unix timestamp or an Excel serial date.
  /^1\d{9}(?:\d{3})?$|^4\d{4}(?:\.\d+)?$/,
]
const isDate = (cell: string) => cell.length <= 60 && dateForms.some((form) => form.test(cell))

/** Whether a cell is ordinary text, rather than an address, JSON, a number or a code. */
export const isPlainWords = (cell: string) =>
  !/@|:\/\/|^[[{]/.test(cell) && !(/\d/.test(cell) && /^\P{L}*$|^\w*$/u.test(cell))

export function normalizeCellValue(cell: string): string {
  return isBlank(cell) ? '' : cell.slice(0, maxStatusValueLength).toWellFormed().toLowerCase()
}

type Tally = { value: string; count: number }

function countValues(cells: readonly string[]): Map<string, Tally> {
  const values = new Map<string, Tally>()
  for (const cell of cells) {
    const key = normalizeCellValue(cell)
    const seen = values.get(key)
    if (seen) seen.count++
    else values.set(key, { value: key && cell.slice(0, maxStatusValueLength).toWellFormed(), count: 1 })
  }
  return values
}

/** Whether a column may say who opted out or isn't coming, judging by its header or the shape of its values. */
function couldBeStatus({ asks, inverts }: ColumnRules, values: Map<string, Tally>, forGuests: boolean): boolean {
  const filled = [...values.values()].filter(({ value }) => value)
  if (filled.length === 0 || asks === 'never') return false
  if (asks === 'always') return true
  const mostly = (test: (value: string) => boolean) =>
    filled.filter(({ value }) => test(value)).length >= filled.length / 2
  if (asks === 'unless-codes' && mostly((value) => /^[A-Z]{2}$/.test(value))) return false
  const statuses = filled.map(({ value }) => personStatusOfCell(value, forGuests))
  const isFew = filled.length <= maxListed
  if (isFew && statuses.some((status) => status && status !== 'yes')) return true
  // A column in which every row has the same value is unlikely to be a status.
  const isMixed = values.size > 1
  if (isFew && mostly((value) => yesOrNoIn(value) !== undefined)) return isMixed || asks === 'if-any'
  if (asks === 'if-answers') return false
  if (mostly(isDate)) return values.has('') || inverts === true
  const rows = filled.reduce((sum, { count }) => sum + count, 0)
  // Statuses usually repeat, but not in a short list. So a column with up to three distinct values needs no repeats.
  const isShort = filled.length <= 3 && filled.some(({ value }) => value.length <= 25)
  const repeats = isFew && filled.length <= rows * 0.7
  // Databases often store a status as one digit.
  const isCoded = repeats && filled.every(({ value }) => /^-?\d$/.test(value))
  return (isMixed || inverts === true) && (((isShort || repeats) && mostly(isPlainWords)) || isCoded)
}

/** Guesses a cell's status, and returns it with the part of the cell that shows it. Null if it is not recognized. */
function guessStatus(
  value: string,
  columnRules: ColumnRules,
  isStatus: boolean,
  forGuests: boolean,
): [Status, string] | null {
  if (!value) return [(isStatus && columnRules.empty) || 'yes', '']
  const within = columnRules.statusIn?.(value)
  if (within) return within
  // If the cell lists several tags, one such as "unsubscribed" decides the status.
  for (const part of value.split(/[,;|]/)) {
    const status = personStatusOfCell(part, forGuests)
    if (status && isNegativeStatus(status)) return [status, part.trim()]
  }
  if (!isStatus) {
    const doubt = isPlainWords(value) && findNoInNote(value, columnRules, forGuests)
    return doubt ? ['unknown', doubt] : null
  }
  if (columnRules.yesWords?.test(value)) return ['yes', value]
  if (isDate(value)) return [columnRules.date ?? 'unknown', anyDate]
  // If the header is a yes/no question, read only the start of an answer such as "Yes, see you there".
  const [start = ''] = columnRules.empty ? value.split(/[,!]/) : [value]
  const answer = yesOrNoIn(start)
  if (answer !== undefined) return [(answer ? columnRules.yes : columnRules.no) ?? 'unknown', start]
  const status = personStatusOfCell(value, forGuests)
  return status && !columnRules.inverts ? [status, value] : null
}

function findNoInNote(note: string, { asks, askAboutWords }: ColumnRules, forGuests: boolean): string | undefined {
  if (askAboutWords) return findOptOutWords(note, forGuests) ?? findRefusalWords(note)

  return asks === 'if-answers' ? undefined : findOptOutWords(note, forGuests)
}

/** A form writes a checked box as a yes, a mark or the box's label. An empty cell beside those is no yes. */
function withEmptyCheckbox(rules: ColumnRules, values: Map<string, Tally>): ColumnRules {
  if (!rules.askAboutWords || rules.inverts || rules.date) return rules

  const filled = [...values.values()].filter(({ value }) => value)
  const isAnswer = ({ value }: Tally) => yesOrNoIn(value.split(/[,!]/)[0] ?? '') !== undefined
  const isOnlyMark = ({ value, count }: Tally) =>
    filled.length === 1 && (count > 1 || value.length <= 2) && !personStatusOfCell(value, true)
  const isChecked = filled.some(({ value }) => yesOrNoIn(value) !== false)
  return isChecked && filled.every((one) => isAnswer(one) || isOnlyMark(one)) ? { ...rules, empty: 'unknown' } : rules
}

/** A column's values as the preview lists them, and the status for each normalized value. */
export type ColumnStatuses = { values: StatusValue[]; statuses: Map<string, Status> }

/**
 * Maps each value of a column to a person's status; null if the column says nothing about opt-outs or absences. If the
 * organizer made several `decisions` about one value, the last one wins.
 */
export function readColumnStatuses(
  cells: readonly string[],
  rulesOfHeader: ColumnRules,
  decisions: readonly StatusDecision[],
  forGuests: boolean,
): ColumnStatuses | null {
  const tallies = countValues(cells)
  const columnRules = withEmptyCheckbox(rulesOfHeader, tallies)
  const filled = cells.filter((cell) => !isBlank(cell))
  const neutral = filled.filter((cell) => columnRules.neutral?.test(cell))
  const isAllNeutral = neutral.length === filled.length
  if (isAllNeutral && decisions.length === 0) return null

  // If a few other values are among the counts or state codes, ask only about those.
  const unasked = new Set(!isAllNeutral && neutral.length > filled.length / 2 ? neutral : [])
  const isStatus = couldBeStatus(columnRules, tallies, forGuests)
  const guesses = [...tallies].map(([key, tally]) => ({
    ...tally,
    key,
    guessed:
      isStatus && unasked.has(tally.value)
        ? (['yes', tally.value] as const)
        : guessStatus(tally.value, columnRules, isStatus, forGuests),
  }))
  if (!isStatus && decisions.length === 0 && guesses.every(({ guessed }) => !guessed || guessed[0] === 'yes'))
    return null
  const decided = new Map(
    decisions.map(({ value, means }) => [value === undefined ? null : normalizeCellValue(value), means]),
  )
  const hasMany = guesses.filter(({ guessed }) => guessed?.[1] !== anyDate).length > maxListed
  const listed = new Map<string, StatusValue>()
  const statuses = new Map<string, Status>()
  for (const { key, value, count, guessed } of guesses) {
    const [usual, part] = guessed ?? [isStatus ? 'unknown' : 'yes', anyOther]
    const label = !decided.has(key) && (hasMany || part === anyDate) ? part : value
    const known = usual !== 'unknown'
    const labelKey = normalizeCellValue(label)
    const status = decided.get(labelKey) ?? (known ? usual : (decided.get(null) ?? usual))
    const means = status === 'unknown' ? null : status === 'unsubscribed' ? 'no' : status
    const before = listed.get(labelKey)
    listed.set(labelKey, { value: before?.value ?? label, count: count + (before?.count ?? 0), known, means })
    statuses.set(key, status)
  }
  const values = [...listed.values()].sort((a, b) => b.count - a.count)
  // Skip a timestamp column such as "Subscribed at", which leaves nothing to decide.
  const isIdle = values.every(({ value, known, means }) => known && means === 'yes' && [anyDate, ''].includes(value))
  return isIdle && decisions.length === 0 ? null : { values, statuses }
}

/** Which status wins if the columns of one row disagree, strongest first. */
const precedenceInRow: Status[] = ['unsubscribed', 'no', 'unknown', 'unconfirmed', 'to-approve', 'waitlist', 'yes']
/** Which status wins among one guest's rows, strongest first. A guest may cancel one ticket and keep another. */
const precedenceAcrossRows: Status[] = ['unsubscribed', 'yes', 'waitlist', 'to-approve', 'unconfirmed', 'no', 'unknown']

export function isHigherPriorityStatus(one: Status, other: Status, amongTickets = false): boolean {
  const order = amongTickets ? precedenceAcrossRows : precedenceInRow
  return order.indexOf(one) < order.indexOf(other)
}

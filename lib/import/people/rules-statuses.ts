import { answerIn, doubtIn, type Reading, type Status, statusIn } from './rules-words.ts'
import { anyDate, anyOther, type Decision, longestValue, type StatusValue } from './view.ts'

/** A column with more unknown values lists them as one. */
const mostListed = 12

const isBlank = (cell: string) => /^(?:|-|null|\\N|n\/a|0000-00-00.*)$/i.test(cell)
const isNo = (status: Status | undefined) => status === 'no' || status === 'unsubscribed'

const dateForms = [
  /^\d{1,4}([-/.]) ?\w{1,3}\1 ?\d{1,4}(?!\d|\.\d)/,
  // "June 18, 2025", "June 2025" and "2025年6月".
  /^\D{0,30}\d\d?\D{1,20}20\d\d\b|^\p{L}{3,12} 20\d\d\b|^20\d\d\D/u,
  // A Unix time, and Excel's count of days.
  /^1\d{9}(?:\d{3})?$|^4\d{4}(?:\.\d+)?$/,
]
const isDate = (cell: string) => cell.length <= 60 && dateForms.some((form) => form.test(cell))

/** Not an address, JSON, a number or a code. */
const isWords = (cell: string) => !/@|:\/\/|^[[{]/.test(cell) && !(/\d/.test(cell) && /^\P{L}*$|^\w*$/u.test(cell))

/** Values that differ only in case are the same. */
export function keyOf(cell: string): string {
  return isBlank(cell) ? '' : cell.slice(0, longestValue).toWellFormed().toLowerCase()
}

type Tally = { value: string; count: number }

function tally(cells: readonly string[]): Map<string, Tally> {
  const values = new Map<string, Tally>()
  for (const cell of cells) {
    const key = keyOf(cell)
    const seen = values.get(key)
    if (seen) seen.count++
    else values.set(key, { value: key && cell.slice(0, longestValue).toWellFormed(), count: 1 })
  }
  return values
}

/** Whether a column could say who opted out or isn't coming, by its header or by the shape of its values. */
function couldBeStatus({ asks, inverts }: Reading, values: Map<string, Tally>, forGuests: boolean): boolean {
  const filled = [...values.values()].filter(({ value }) => value)
  if (filled.length === 0 || asks === 'never') return false
  if (asks === 'always') return true
  const mostly = (test: (value: string) => boolean) =>
    filled.filter(({ value }) => test(value)).length >= filled.length / 2
  if (asks === 'unless-codes' && mostly((value) => /^[A-Z]{2}$/.test(value))) return false
  const statuses = filled.map(({ value }) => statusIn(value, forGuests))
  const isFew = filled.length <= mostListed
  if (isFew && statuses.some((status) => status && status !== 'yes')) return true
  // A value that everyone has tells no one apart.
  const isMixed = values.size > 1
  if (isFew && mostly((value) => answerIn(value) !== undefined)) return isMixed || asks === 'if-any'
  if (asks === 'if-answers') return false
  if (mostly(isDate)) return values.has('') || inverts === true
  const rows = filled.reduce((sum, { count }) => sum + count, 0)
  // In a short list, nothing has had the chance to repeat.
  const isShort = filled.length <= 3 && filled.some(({ value }) => value.length <= 25)
  const repeats = isFew && filled.length <= rows * 0.7
  // Databases often store a status as one digit.
  const isCoded = repeats && filled.every(({ value }) => /^-?\d$/.test(value))
  return (isMixed || inverts === true) && (((isShort || repeats) && mostly(isWords)) || isCoded)
}

/** What a value means without a decision, and the part of it that says so. Null if we don't know it. */
function guess(value: string, reading: Reading, isStatus: boolean, forGuests: boolean): [Status, string] | null {
  if (!value) return [(isStatus && reading.empty) || 'yes', '']
  // One of several tags can be enough.
  for (const part of value.split(/[,;|]/)) {
    const status = statusIn(part, forGuests)
    if (status && isNo(status)) return [status, part.trim()]
  }
  if (!isStatus) {
    const doubt = reading.asks !== 'if-answers' && isWords(value) && doubtIn(value, forGuests)
    return doubt ? ['unknown', doubt] : null
  }
  if (isDate(value)) return [reading.date ?? 'unknown', anyDate]
  // Such as "Yes, see you there" below a question.
  const [start = ''] = reading.empty ? value.split(/[,!]/) : [value]
  const answer = answerIn(start)
  if (answer !== undefined) return [(answer ? reading.yes : reading.no) ?? 'unknown', start]
  const status = statusIn(value, forGuests)
  return status && !reading.inverts ? [status, value] : null
}

/** The values of a column as the preview lists them, and the status of each by its key. */
export type ColumnStatuses = { values: StatusValue[]; statuses: Map<string, Status> }

/**
 * Reads a column's cells. Null if it says nothing about who opted out or isn't coming.
 * @param decisions - those for this column; the last one counts
 */
export function readStatuses(
  cells: readonly string[],
  reading: Reading,
  decisions: readonly Decision[],
  forGuests: boolean,
): ColumnStatuses | null {
  const tallies = tally(cells)
  const isStatus = couldBeStatus(reading, tallies, forGuests)
  const guesses = [...tallies].map(([key, { value, count }]) => ({
    ...{ key, value, count },
    guessed: guess(value, reading, isStatus, forGuests),
  }))
  if (!isStatus && decisions.length === 0 && guesses.every(({ guessed }) => !guessed || guessed[0] === 'yes'))
    return null
  const decided = new Map(decisions.map(({ value, means }) => [value === undefined ? null : keyOf(value), means]))
  const hasMany = guesses.filter(({ guessed }) => guessed?.[1] !== anyDate).length > mostListed
  const listed = new Map<string, StatusValue>()
  const statuses = new Map<string, Status>()
  for (const { key, value, count, guessed } of guesses) {
    const [usual, part] = guessed ?? [isStatus ? 'unknown' : 'yes', anyOther]
    const label = !decided.has(key) && (hasMany || part === anyDate) ? part : value
    const known = usual !== 'unknown'
    const status = decided.get(keyOf(label)) ?? (known ? usual : (decided.get(null) ?? usual))
    const means = status === 'unknown' ? null : status === 'unsubscribed' ? 'no' : status
    const before = listed.get(keyOf(label))
    listed.set(keyOf(label), { value: before?.value ?? label, count: count + (before?.count ?? 0), known, means })
    statuses.set(key, status)
  }
  const values = [...listed.values()].sort((a, b) => b.count - a.count)
  // A timestamp such as "Subscribed at" leaves nothing to decide.
  const isIdle = values.every(({ value, known, means }) => known && means === 'yes' && [anyDate, ''].includes(value))
  return isIdle && decisions.length === 0 ? null : { values, statuses }
}

/** The statuses of one line, by which counts first. */
const inLine: Status[] = ['unsubscribed', 'no', 'unknown', 'unconfirmed', 'to-approve', 'waitlist', 'yes']
/** The same for the lines of one guest, who may have canceled one ticket and kept another. */
const inTickets: Status[] = ['unsubscribed', 'yes', 'waitlist', 'to-approve', 'unconfirmed', 'no', 'unknown']

/** Whether a status counts before another one of the same person. */
export function outweighs(one: Status, other: Status, amongTickets = false): boolean {
  const order = amongTickets ? inTickets : inLine
  return order.indexOf(one) < order.indexOf(other)
}

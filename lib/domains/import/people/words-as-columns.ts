import { setImmediate as pause } from 'node:timers/promises'
import { mayBeAddress } from '#domains/import/rules-addresses'
import type { ImportOptions } from '#domains/import/schema'
import { anyOther, type StatusColumn, type StatusDecision } from '#domains/import/view'
import { t } from '#lib/translation/t'
import { type ListedPerson, shorten } from './person-entries.ts'
import { type Remark, remarksOnWords } from './remarks.ts'
import { type PastedLine, withoutStatusLabel } from './rules-pasted-lines.ts'
import { isBareNo, maySayNo, statusInWords } from './rules-status-in-words.ts'
import type { ColumnRules } from './rules-status-keywords.ts'
import { isHigherPriorityStatus, normalizeCellValue, readColumnStatuses } from './rules-statuses.ts'
import { isPhoneNumber } from './rules-words.ts'
import type { WordsAbove } from './rules-words-above.ts'

/** A person with the free words about them: those beside the address, and the heading and label above it. */
export type PersonWithWords = ListedPerson & WordsAbove & { statusCountsForPrograms?: boolean; label?: string }

type Options = Pick<ImportOptions, 'meanings' | 'eventId' | 'askAboutWords'>
type ReadWords = { people: ListedPerson[]; statusColumns: StatusColumn[]; remarks: Remark[] }
type StatusIn = NonNullable<ColumnRules['statusIn']>
type WordsColumn = Pick<StatusColumn, 'header' | 'needsAnswerForEach'> & { cells: string[]; rules: ColumnRules }

/** The number of the column of headings, after a table of `width` columns. */
export const headingColumnOf = (width: number): number => width + 2

/**
 * Reads the words beside each address, the heading above it, and an unclear line near it, as three more columns after
 * the first `width`. Words that those columns don't show go into remarks.
 */
export async function readWordsAsColumns(
  listed: readonly PersonWithWords[],
  headings: readonly PastedLine[],
  width: number,
  options: Options,
): Promise<ReadWords> {
  const forGuests = Boolean(options.eventId)
  const people = listed.map((person) => ({ ...person }))
  const withAddress = people.filter(({ address }) => mayBeAddress(address))
  const columns = [besideColumn(withAddress, options), headingColumn(withAddress, options), unclearColumn(withAddress)]

  const statusColumns: StatusColumn[] = []
  for (const [at, { cells, rules, ...about }] of columns.entries()) {
    await pause()
    const column = width + at + 1
    const counts = (one: StatusDecision) => one.column === column && !(about.needsAnswerForEach && !one.value)
    const read =
      cells.some(Boolean) && readColumnStatuses(cells, rules, options.meanings?.filter(counts) ?? [], forGuests)
    if (!read) continue

    statusColumns.push({ column, ...about, values: read.values })
    for (const [row, person] of withAddress.entries()) {
      const cell = cells[row] ?? ''
      const status = read.statuses.get(normalizeCellValue(cell)) ?? 'unknown'
      if (!isHigherPriorityStatus(status, person.status)) continue

      const isFinal = status === 'no' || status === 'unknown'
      const mark = markIn(cell, rules)
      Object.assign(person, { status, isFinal, note: about.needsAnswerForEach ? cell : t('Marked “{mark}”', { mark }) })
      // Otherwise the person's row would show them twice.
      if (mark === person.words) person.words = ''
    }
  }

  return { people, statusColumns, remarks: remarksOnWords(listed, headings, statusColumns, options.askAboutWords) }
}

/** Without `askAboutWords`, unknown words make no one wait: only a no counts, and a status in certain places. */
function besideColumn(people: readonly PersonWithWords[], { eventId, askAboutWords }: Options): WordsColumn {
  const forPrograms = new Set(people.filter((one) => one.statusCountsForPrograms).map(({ words }) => words))
  const statusIn = (text: string) =>
    statusOfWords(
      askAboutWords ? withoutStatusLabel(text).trim() : text,
      askAboutWords || forPrograms.has(text),
      Boolean(eventId),
    )

  return {
    header: t('Words beside the address'),
    cells: people.map(({ words = '' }) => (isPhoneNumber(words) ? '' : words)),
    rules: { asks: askAboutWords ? 'always' : 'never', statusIn },
  }
}

function headingColumn(people: readonly PersonWithWords[], { eventId, askAboutWords = false }: Options): WordsColumn {
  const unsure = new Set(people.filter((one) => one.isUnsure).map(({ heading }) => heading))
  const statusIn: StatusIn = (text) =>
    unsure.has(text) ? ['unknown', text] : statusOfWords(text, askAboutWords, Boolean(eventId))

  // A heading above everyone is a title, which sets no one apart.
  const sure = people.filter((one) => !one.isUnsure && !one.unclearLine)
  const asks = askAboutWords && new Set(sure.map(headingOrLabelOf)).size > 1 ? 'always' : 'never'
  return { header: t('Heading'), cells: people.map(headingOrLabelOf), rules: { asks, statusIn } }
}

/** These people may well have said no, so an answer for the whole column doesn't import them. */
function unclearColumn(people: readonly PersonWithWords[]): WordsColumn {
  const cells = people.map(({ unclearLine }) => {
    if (!unclearLine) return ''

    const text = shorten(unclearLine.text)
    return unclearLine.side === 'above' ? t('Above “{text}”', { text }) : t('Below “{text}”', { text })
  })
  const statusIn: StatusIn = () => ['unknown', anyOther]
  return { header: t('Unclear lines'), needsAnswerForEach: true, cells, rules: { asks: 'always', statusIn } }
}

/** A label that isn't a status, such as a team's name, doesn't undo a heading that says no. */
function headingOrLabelOf({ heading = '', label = '' }: PersonWithWords): string {
  return !label || (maySayNo(heading) && !statusInWords(label)) ? heading : label
}

function statusOfWords(text: string, anyStatusCounts: boolean, forGuests: boolean): ReturnType<StatusIn> {
  if (isBareNo(text)) return ['unknown', text]

  return anyStatusCounts || maySayNo(text) ? statusInWords(text, forGuests) : undefined
}

/** The part of a cell that gives its status. */
function markIn(cell: string, { statusIn }: ColumnRules): string {
  const [status, part = cell] = statusIn?.(cell) ?? []
  return shorten(status === 'unknown' ? cell : part)
}

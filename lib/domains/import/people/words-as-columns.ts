import { setImmediate as pause } from 'node:timers/promises'
import type { ImportOptions } from '#domains/import/schema'
import { maxStatusValueLength, type StatusColumn } from '#domains/import/view'
import { t } from '#lib/translation/t'
import { type ListedPerson, shorten } from './person-entries.ts'
import type { Remark } from './remarks.ts'
import { mailLabel, type PastedLine } from './rules-pasted-lines.ts'
import { maySayNo, statusInWords } from './rules-status-in-words.ts'
import { type ColumnRules, columnRulesOf, yesOrNoIn } from './rules-status-keywords.ts'
import { isHigherPriorityStatus, normalizeCellValue, readColumnStatuses } from './rules-statuses.ts'
import { trimPunctuation } from './rules-words.ts'

/** A person with the free words about them: those beside the address, and the heading and label above it. */
export type PersonWithWords = ListedPerson & {
  words?: string
  statusCountsForPrograms?: boolean
  heading?: string | undefined
  label?: string
}

type Options = Pick<ImportOptions, 'meanings' | 'eventId' | 'askAboutWords'>
type ReadWords = { people: ListedPerson[]; statusColumns: StatusColumn[]; remarks: Remark[] }

/**
 * Reads the words beside each address, and the heading above it, as two more columns after the first `width`. Words
 * that those columns don't show go into remarks.
 */
export async function readWordsAsColumns(
  listed: readonly PersonWithWords[],
  headings: readonly PastedLine[],
  width: number,
  options: Options,
): Promise<ReadWords> {
  const forGuests = Boolean(options.eventId)
  const people = listed.map((person) => ({ ...person }))
  const withAddress = people.filter(({ address }) => address.includes('@'))
  const columns = [
    {
      header: t('Words beside the address'),
      cells: withAddress.map(({ words = '' }) => (isPhoneNumber(words) ? '' : words)),
    },
    { header: t('Heading'), cells: withAddress.map(headingOrLabelOf) },
  ]
  const forPrograms = new Set(listed.filter((one) => one.statusCountsForPrograms).map(({ words }) => words))

  const statusColumns: StatusColumn[] = []
  for (const [at, { header, cells }] of columns.entries()) {
    await pause()
    const column = width + at + 1
    const decisions = options.meanings?.filter((one) => one.column === column) ?? []
    const rules = rulesOfWords(options, at === 0 ? forPrograms : new Set())
    const read = cells.some(Boolean) && readColumnStatuses(cells, rules, decisions, forGuests)
    if (!read) continue

    statusColumns.push({ column, header, values: read.values })
    for (const [row, person] of withAddress.entries()) {
      const cell = cells[row] ?? ''
      const status = read.statuses.get(normalizeCellValue(cell)) ?? 'unknown'
      if (!isHigherPriorityStatus(status, person.status)) continue

      const isFinal = status === 'no' || status === 'unknown'
      Object.assign(person, { status, isFinal, note: noteOn(cell, forGuests) })
    }
  }

  const beside = listed.flatMap(({ line, address, words = '', label = '' }) => [
    { line, text: label },
    { line, text: words, beside: shorten(address, 100) },
  ])
  const above = headings
    .filter(({ text }) => !mailLabel.test(text))
    .map(({ line, text }) => ({ line, text: trimPunctuation(text) }))
  return { people, statusColumns, remarks: remarksOn([...above, ...beside], statusColumns, options) }
}

/** A table's rules would take 555-010-0100 for a date, which may be that of an opt-out. */
const isPhoneNumber = (text: string) => /^[\d ()+,./:-]{7,}$/.test(text) && !/^\d+([-/.])\d\d?\1\d+$/.test(text)

/** A label that isn't a status, such as a team's name, doesn't undo a heading that says no. */
function headingOrLabelOf({ heading = '', label = '' }: PersonWithWords): string {
  return !label || (maySayNo(heading) && !statusInWords(label)) ? heading : label
}

/** Without `askAboutWords`, unknown words make no one wait: only a no counts, and the words in `forPrograms`. */
function rulesOfWords({ eventId, askAboutWords }: Options, forPrograms: ReadonlySet<string | undefined>): ColumnRules {
  const forGuests = Boolean(eventId)
  const statusIn = (text: string): ReturnType<typeof statusInWords> => {
    // A bare “no” may answer any question, so it waits. A 0 is more often a count, such as of plus-ones.
    if (text !== '0' && yesOrNoIn(text) === false) return ['unknown', text]

    return askAboutWords || forPrograms.has(text) || maySayNo(text) ? statusInWords(text, forGuests) : undefined
  }
  return { ...(askAboutWords ? columnRulesOf('', forGuests) : { asks: 'never' }), statusIn }
}

function noteOn(cell: string, forGuests: boolean): string {
  const [status, part = cell] = statusInWords(cell, forGuests) ?? []
  return t('Marked “{mark}”', { mark: shorten(status === 'unknown' ? cell : part) })
}

function remarksOn(all: readonly Remark[], columns: readonly StatusColumn[], { askAboutWords }: Options): Remark[] {
  // A program's user sees no form with the values, so words that change nothing get a remark even if they are listed.
  const listed = columns.flatMap(({ values }) => values).filter(({ means }) => askAboutWords || means !== 'yes')
  const shown = new Set(listed.map(({ value }) => normalizeCellValue(value)))
  return all
    .filter(({ text }) => text && !shown.has(text.slice(0, maxStatusValueLength).toLowerCase()))
    .map((remark) => ({ ...remark, text: shorten(remark.text, 300) }))
}

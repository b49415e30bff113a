import { mayBeAddress } from '#domains/import/rules-addresses'
import type { Row } from '#domains/import/rules-table-rows'
import { maxRows, maxStatusValueLength, type StatusColumn } from '#domains/import/view'
import { t } from '#lib/translation/t'
import { emailIn, shorten } from './person-entries.ts'
import type { PersonEntry } from './rules.ts'
import { mailLabel, type PastedLine } from './rules-pasted-lines.ts'
import { trimPunctuation } from './rules-words.ts'

/**
 * A part of a list that is in no entry, and that the report quotes. `beside` is the address in whose line it stands. With
 * `leavesOut`, it is a heading that says no.
 */
export type Remark = { line: number; text: string; beside?: string; leavesOut?: boolean }

/** Naming the address shows that it is the words that were left out, and not the person. */
export function remarkMessageOf({ text, beside, leavesOut }: Remark): string {
  if (beside) return t('We ignored “{text}” beside {address}.', { text, address: beside })

  return leavesOut ? t('We leave out the people below “{text}”.', { text }) : t('We ignored “{text}”.', { text })
}

/** Quotes the headings, labels and words that `columns` don't show. */
export function remarksOnWords(
  people: readonly { line: number; address: string; words?: string; label?: string; unclearLine?: { text: string } }[],
  headings: readonly PastedLine[],
  columns: readonly StatusColumn[],
  askAboutWords = false,
): Remark[] {
  const keyOf = (text: string) => text.slice(0, maxStatusValueLength).toLowerCase()
  const values = columns.flatMap((column) => column.values)
  // A program's user sees no form with the values. So they hear of words that change nothing, and of a heading that says no.
  const shown = new Set(values.filter(({ means }) => askAboutWords || means !== 'yes').map(({ value }) => keyOf(value)))
  for (const { unclearLine } of people) if (unclearLine) shown.add(keyOf(unclearLine.text))
  const nos = new Set(values.filter(({ means }) => !askAboutWords && means === 'no').map(({ value }) => keyOf(value)))

  const above = headings
    .filter(({ text }) => !mailLabel.test(text))
    .map(({ line, text }) => ({ line, text: trimPunctuation(text) }))
    .map((heading) => ({ ...heading, leavesOut: nos.has(keyOf(heading.text)) }))
  const beside = people.flatMap(({ line, address, words = '', label = '' }): Remark[] => [
    { line, text: label },
    { line, text: words, beside: shorten(address, 100) },
  ])
  return [...above, ...beside]
    .filter(({ text, leavesOut }) => text && (leavesOut || !shown.has(keyOf(text))))
    .map((remark) => ({ ...remark, text: shorten(remark.text, 300) }))
}

/** Unlike the readers, this looks for addresses anywhere in a cell, also inside links and quotation marks. */
const writtenAddressesIn = (text: string) =>
  mayBeAddress(text) ? text.split(/[\s<>()[\],;:|"“”*/]+/).filter(mayBeAddress) : []
const emailsIn = (text: string) => writtenAddressesIn(text).flatMap((one) => emailIn(one) ?? [])

/** Names the addresses that are in no entry and no remark yet, such as those in a title or in another column. */
export function remarksOnOtherAddresses(
  rows: readonly Row[],
  entries: readonly PersonEntry[],
  remarks: readonly Remark[],
): Remark[] {
  const quoted = [
    ...entries.map(({ invalidAddress = '' }) => invalidAddress),
    ...remarks.map(({ text }) => text),
  ].flatMap(emailsIn)
  const shown = new Set([...entries.map(({ email }) => email), ...quoted])

  const others = rows.values().flatMap(({ line, cells }) => {
    const written = cells.flatMap(writtenAddressesIn).filter((one) => !shown.has(one))
    const emails = written.flatMap((one) => emailIn(one.replace(/^-/, '')) ?? [])
    return emails.filter((email) => !shown.has(email)).map((email) => ({ line, text: email }))
  })
  return others.take(maxRows).toArray()
}

import type { Row } from '#domains/import/rules-table-rows'
import { maxRows } from '#domains/import/view'
import { t } from '#lib/translation/t'
import { emailIn } from './person-entries.ts'
import type { PersonEntry } from './rules.ts'

/** A part of a list that is in no entry, and that the report quotes. `beside` is the address in whose line it stands. */
export type Remark = { line: number; text: string; beside?: string }

/** Naming the address shows that it is the words that were left out, and not the person. */
export function remarkMessageOf({ text, beside }: Remark): string {
  return beside
    ? t('We ignored “{text}” beside {address}.', { text, address: beside })
    : t('We ignored “{text}”.', { text })
}

// Unlike the readers, this looks for addresses anywhere in a cell, also inside links and quotation marks.
const inAddress = '[^\\s<>()[\\],;:|"“”*/@]'
const address = new RegExp(`(?<!${inAddress})${inAddress}+@${inAddress}+`, 'g')

const writtenAddressesIn = (text: string) => (text.includes('@') ? (text.match(address) ?? []) : [])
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

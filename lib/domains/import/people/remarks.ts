import type { Row } from '#domains/import/rules-table-rows'
import { maxRows } from '#domains/import/view'
import { emailIn } from './person-entries.ts'
import type { PersonEntry } from './rules.ts'

/** A part of a list that is in no entry, and that the report quotes. */
export type Remark = { line: number; text: string }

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

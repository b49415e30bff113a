import { setImmediate as pause } from 'node:timers/promises'
import { stripVTControlCharacters } from 'node:util'
import { mayBeAddress } from '#domains/import/rules-addresses'
import type { ImportOptions } from '#domains/import/schema'
import { personName } from '#domains/people/person/schema'
import { emailAddress, prose } from '#lib/text/schemas'
import { t, tField } from '#lib/translation/t'
import { compareWaitingTimes, type PersonEntry } from './rules.ts'
import { isHigherPriorityStatus } from './rules-statuses.ts'

/** A person as a list has them. With `isFinal`, a no is about the person, so a ticket in another row doesn't undo it. */
export type ListedPerson = Pick<PersonEntry, 'line' | 'name' | 'status' | 'note' | 'waitsSince'> & {
  address: string
  isFinal?: boolean
  /** The words beside the address that are not the name. */
  words?: string
  /** The cells of a table's other columns. */
  otherCells?: string
}

/** The most characters of other words and cells that the preview shows for one person. */
export const maxWordsLength = 400

/** Checks names and addresses. A repeated address gives its name and status to its first entry. */
export async function personEntriesOf(
  listed: readonly ListedPerson[],
  { eventId, askAboutWords }: Pick<ImportOptions, 'eventId' | 'askAboutWords'>,
): Promise<PersonEntry[]> {
  const entries: PersonEntry[] = []
  const firsts = new Map<string, PersonEntry>()
  const finals = new Set<string>()
  for (const one of listed) {
    // Yield, so that the server can answer other requests.
    if (entries.length % 1000 === 999) await pause()
    const entry = personEntryOf(one)
    const words = askAboutWords && [one.words, one.otherCells].filter(Boolean).join(', ')
    if (words) entry.words = shorten(words, maxWordsLength)
    if (one.isFinal) finals.add(entry.email)
    const first = firsts.get(entry.email)
    entries.push(
      first ? { ...entry, outcome: 'repeated', note: t('Same address as line {line}', { line: first.line }) } : entry,
    )
    if (first) {
      first.name ||= entry.name
      if (compareWaitingTimes(entry, first) < 0) first.waitsSince = entry.waitsSince
      if (isHigherPriorityStatus(entry.status, first.status, Boolean(eventId) && !finals.has(entry.email)))
        Object.assign(first, { status: entry.status, note: entry.note })
    } else if (entry.outcome === 'new') firsts.set(entry.email, entry)
  }
  return entries
}

export const shorten = (text: string, most = 60): string =>
  text.length > most ? `${text.slice(0, most - 1).toWellFormed()}…` : text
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
    !given || mayBeAddress(given)
      ? ''
      : (cleanName.safeParse(shorten(stripVTControlCharacters(given).replace(/[\s\p{Cc}]+/gu, ' '))).data ?? '')
  const email = emailIn(address)
  const entry = { line, name, status, waitsSince }
  if (email) return { ...entry, email, outcome: 'new', note: statusInfo }
  const note = address
    ? t('“{address}” isn’t an email address.', { address: shorten(address) })
    : t('The email address is missing.')
  return { ...entry, email: '', outcome: 'unusable', note, invalidAddress: shorten(address) }
}

/** Strips quotes: Outlook puts them around addresses, and spreadsheets mark text with an apostrophe. */
export const emailIn = (address: string): string | undefined =>
  emailAddress.safeParse(address.slice(0, 300).replace(/^['‘“]|['’”]?\.?$/g, '')).data

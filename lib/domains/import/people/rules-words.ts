import { mayBeAddress } from '#domains/import/rules-addresses'
import { lettersOf } from './rules-status-keywords.ts'

// The parts, names and addresses in the free text of a pasted list.

/** Matches what is in angle brackets, or else a word. */
export const word = /<[^<>]*>|[^\s<>()[\],;:|"*–—→（）：]+/g

/** Matches what stands between the parts of a text, as in `Ana (Acme) - paid`. */
export const partSeparator = /([()[\],;:|\t–—]|\s-\s)/

export const addressesIn = (text: string): string[] => (text.match(word) ?? []).filter(mayBeAddress)

export const withoutBrackets = (address: string): string => address.replace(/[<>]|^-/g, '').trim()

export function partsOf(text: string): string[] {
  const parts = text.slice(0, 1000).split(partSeparator)
  return parts.filter((part) => /\p{L}/u.test(part)).map((part) => part.trim())
}

/** Whether the first and last word begin with a capital, or with a letter that has no case. "van Dijk" does too. */
export function isWrittenLikeName(text: string): boolean {
  const words = text.match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}'’-]*/gu) ?? []
  const first = words.length === 2 && /^\p{Ll}{2,3}$/u.test(words[0] ?? '') ? words[1] : words[0]
  return [first, words.at(-1)].every((one) => /^[\p{Lu}\p{Lo}]/u.test(one ?? ''))
}

/** Whether a text is one or two words of which an address has one, as `ana lima` and `alima@example.org`. */
export function isNameOf(address: string, text: string): boolean {
  const [first = '', second = '', third] = text.trim().split(/\s+/, 3).map(lettersOf)
  const own = lettersOf(address.split('@')[0] ?? '')
  return (
    third === undefined && ((first.length > 1 && own.startsWith(first)) || (second.length > 2 && own.includes(second)))
  )
}

export const comparableAddress = (address: string): string =>
  withoutBrackets(address)
    .replace(/^['‘]|['’.]$/g, '')
    .toLowerCase()

export function withPairedBrackets(text: string): string {
  const opening = /^[^(]*\)/.test(text) ? '(' : ''
  const closing = text.lastIndexOf('(') > text.lastIndexOf(')') ? ')' : ''
  return opening + text + closing
}

/** A text without its outer punctuation, and on one line. Marks that can be an answer stay, such as `?` and ❌. */
export function trimPunctuation(text: string): string {
  const [words = ''] = /[\p{L}\p{N}\p{So}+?~](?:.*[\p{L}\p{N}\p{M}\p{So}+?~])?/su.exec(text.slice(0, 1000)) ?? []
  return withPairedBrackets(words.replace(/\s+/g, (space) => (/[\t\n]/.test(space) ? ', ' : ' ')))
}

export const joinWords = (texts: readonly string[]): string =>
  [...new Set(texts.map(trimPunctuation))].filter(Boolean).join(', ')

/** A table's rules would take 555-010-0100 for a date, which may be that of an opt-out. */
export const isPhoneNumber = (text: string): boolean =>
  /^[\d ()+,./:-]{7,}$/.test(text) && !/^\d+([-/.])\d\d?\1\d+$/.test(text)

/** For a test of a heading, which thousands of lines may share. */
export function rememberingResults(test: (text: string) => boolean): (text: string) => boolean {
  const results = new Map<string, boolean>()
  return (text) => {
    if (!results.has(text)) results.set(text, test(text))
    return results.get(text) === true
  }
}

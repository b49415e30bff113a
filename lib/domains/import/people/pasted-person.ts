import { decodeWords } from 'postal-mime'
import { mayBeAddress } from '#domains/import/rules-addresses'
import { labelOf } from './rules-pasted-lines.ts'
import { statusInWords } from './rules-status-in-words.ts'
import { yesOrNoIn } from './rules-status-keywords.ts'
import {
  comparableAddress,
  isNameOf,
  isWrittenLikeName,
  joinWords,
  partSeparator,
  partsOf,
  trimPunctuation,
  withPairedBrackets,
  word,
} from './rules-words.ts'

/** An address with the text on both of its sides. */
export type WrittenPerson = { before: string; address: string; after: string }

type NameAndWords = { name: string; words: string }

// Not translated: labels that contact lists put before a name or an address.
const fieldLabel = /^\s*name ?:|\be-?mail(?: address)? ?:[\s<]*$/gi

/** Matches a phone number or date, and a mark at the start, such as ❌ or `[x]`. */
const numberOrMark = /\+?\(?\d[\d ()./:,-]{5,30}\d|^\s*(?:\[x\]|☐|~~|\p{Extended_Pictographic}+)/giu

const maxNameLength = 60

/** Tells a person's name from the other words. The name is the text before the address, or else a name after it. */
export function nameAndWordsOf({ before, address, after }: WrittenPerson, isAlone: boolean): NameAndWords {
  const back = withoutAddress(after, address)
  const label = labelBeforeAddress(before)
  // `No: bo@example.org`
  if (label && yesOrNoIn(label) !== undefined) return { name: '', words: joinWords([label, back]) }

  const front = splitOffWords(withoutAddress(before, address).replace(fieldLabel, ''))
  const name = nameIn(front.name)
  if (!name) {
    const found = nameAfter(back, address)
    return { name: found.name, words: joinWords([front.words, found.words]) }
  }

  // In a To line, a name is as its owner wrote it, such as "Acme Inc." or "Ana 🌻".
  const isAsWritten = !isAlone && address.startsWith('<') && !front.words && !/[<:–—-]\s*$/.test(front.name)
  return {
    name: isAsWritten ? decoded(front.name).replace(/^[|/、\s]*["'‘]?|["'’]$/g, '') : name,
    words: joinWords([front.words, back, name.length > maxNameLength || isSentence(label, address) ? name : '']),
  }
}

/** The words before the colon in `Ana: ana@example.org`; empty if more stands before the address. */
function labelBeforeAddress(before: string): string {
  return labelOf(before) === before.trimEnd() ? trimPunctuation(before) : ''
}

/** `Can’t be there: bo@example.org` stays a name, but may be an answer too. */
const isSentence = (label: string, address: string) =>
  label.includes(' ') && !isWrittenLikeName(label) && !isNameOf(address, label) && !/e-?mail/i.test(label)

/** Email programs repeat an address as its name or its link. */
function withoutAddress(text: string, address: string): string {
  const own = comparableAddress(address)
  return text.slice(0, 1000).replace(word, (one) => (comparableAddress(one) === own ? '' : one))
}

/** Takes out of a text what is no part of a name: a status, a number or another address. */
function splitOffWords(text: string): NameAndWords {
  const parts = text.replace(numberOrMark, '').split(partSeparator)
  const isWords = parts.map((part) => mayBeAddress(part) || statusInWords(part) !== undefined)
  const rest = parts.filter((_, at) => !isWords[at]).join('')
  return {
    name: rest.replace(/\(\s*\)|\[\s*\]/g, ''),
    words: joinWords([...parts.filter((_, at) => isWords[at]), ...(text.match(numberOrMark) ?? [])]),
  }
}

function nameAfter(text: string, address: string): NameAndWords {
  // On the next line, a word before a colon is a label, such as “Status”.
  if (/^\s*\n/.test(text) && labelOf(text.trim())) return { name: '', words: text }

  const isName = (part: string) => isWrittenLikeName(part) || isNameOf(address, part)
  const { name, words } = splitOffWords(text)
  if (isWrittenLikeName(name) && name.length <= maxNameLength) return { name: nameIn(name), words }

  const [first = ''] = partsOf(name)
  return isName(first) && first.length <= maxNameLength
    ? { name: nameIn(first), words: text.replace(first, '') }
    : { name: '', words: text }
}

const decoded = (text: string) => decodeWords(text.trim().slice(0, 300)).replaceAll('\\"', '"')

/** A text without its outer punctuation. "Ana C." keeps its period, and "Ana (Acme)" both brackets. */
function nameIn(text: string): string {
  const [, name = '', next] = /([\p{L}\p{N}](?:.*[\p{L}\p{N}\p{M}])?)(.?)/su.exec(decoded(text)) ?? []
  if (next === '.' && /[ .](?:\p{L}|[JS]r)$/u.test(name)) return `${name}.`

  const hasLoneQuote = name.split('"').length === 2
  return withPairedBrackets(hasLoneQuote ? name.replace('"', '') : name)
}

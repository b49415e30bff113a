import { decodeWords } from 'postal-mime'
import { isAddressWithSpace, type Mailbox, parseEmailAddressList, withoutListMarks } from './email-addresses.ts'

/** `remark` is the text after the address, which may be a status. */
export type PastedPerson = Mailbox & { remark: string }

/** Matches what is in angle brackets, or else a word. */
const word = /<[^<>]*>|[^\s<>()[\],;:|"*–—→（）：]+/g

// Not translated: labels that email programs and contact lists put before an address.
const addressLabel = /(?:^\s*(?:to|cc|bcc|from)|\be-?mail(?: address)?) ?:\s*$/i

const nameLabel = /^ ?(?:name|to|cc|bcc|from) ?:/i

/** Reads the people in a line. If it has one address, the name is the text before that, or else after it. */
export function parsePastedLine(line: string): PastedPerson[] {
  const text = withoutListMarks(line)
  const [only, other] = text.matchAll(word).filter(([one]) => /.@./.test(one))
  if (!only || other || hasMistypedAddress(text)) return parseAsHeader(line)

  const before = text.slice(0, only.index).replace(addressLabel, '')
  const remark = text.slice(only.index + only[0].length)
  const name = nameIn(before.replace(nameLabel, '')) || nameIn(remark)
  return [{ name, address: only[0].replace(/[<>]|^-/g, '').trim(), remark }]
}

/** In `ana.example.org, bo@example.org`, the first part is to be reported, and isn't Bo's name. */
const hasMistypedAddress = (text: string) =>
  isAddressWithSpace(text) || /(?:^|[,;]) ?[\w.-]+\.[a-z]{2,} ?(?:[,;]|$)|<[^<>@]+>/.test(text)

function parseAsHeader(line: string): PastedPerson[] {
  const remark = line.slice(line.lastIndexOf('>') + 1)
  return parseEmailAddressList(line).map((one, at, all) => ({
    ...one,
    name: one.name.replace(/ [-–—]$/, ''),
    remark: at === all.length - 1 ? remark : '',
  }))
}

/** A text without its outer punctuation. "Ana C." keeps its period, and "Ana (Acme)" both brackets. */
function nameIn(text: string): string {
  const decoded = decodeWords(text.slice(0, 300)).replaceAll('\\"', '"')
  const [, name = '', next] = /([\p{L}\p{N}](?:.*[\p{L}\p{N}\p{M}])?)(.?)/u.exec(decoded) ?? []
  if (next === '.' && /[ .](?:\p{L}|[JS]r)$/u.test(name)) return `${name}.`

  const opening = /^[^(]*\)/.test(name) ? '(' : ''
  const closing = name.lastIndexOf('(') > name.lastIndexOf(')') ? ')' : ''
  const hasLoneQuote = name.split('"').length === 2
  return opening + (hasLoneQuote ? name.replace('"', '') : name) + closing
}

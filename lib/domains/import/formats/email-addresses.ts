import { addressParser } from 'postal-mime'

export type Mailbox = { name: string; address: string }

/** Removes a bullet or number and `mailto:`, and straightens quotation marks. */
export const withoutListMarks = (line: string): string =>
  line
    .replace(/mailto:/gi, '')
    .replace(/^\s*(?:[-*•]|\d+[.)])\s/, '')
    .replace(/[“”]/g, '"')

/** `ana lima@example.org` is one mistyped address, not a name and an address. */
export const isAddressWithSpace = (text: string): boolean => /^[a-z\d._-]+ [^\s<([]+$/.test(text.trim())

/** Parses addresses as email programs write them. Other text is returned as an address, to be reported as invalid. */
export function parseEmailAddressList(line: string): Mailbox[] {
  const text = withoutListMarks(line)
  if (isAddressWithSpace(text)) return [{ name: '', address: text.trim() }]
  const parts = addressParser(withCommasBetweenAddresses(text), { flatten: true })
  const found: Mailbox[] = []
  let lastName = ''
  for (const [at, { name, address }] of parts.entries()) {
    const next = parts[at + 1]
    // Outlook writes `Lima, Ana <ana@example.org>` without quotation marks.
    if (!address && next?.name && next.address && !/[.@]/.test(name)) lastName = `${name}, `
    else {
      found.push(address ? { name: lastName + name, address } : { name: '', address: name })
      lastName = ''
    }
  }
  return found
}

/** Adds commas between addresses separated only by spaces. The parser would read all but one as a name. */
function withCommasBetweenAddresses(line: string): string {
  if (line.indexOf('@') === line.lastIndexOf('@')) return line
  const words = line.split(/\s+/)
  const ends = (word: string, at: number) =>
    /.@./.test(word) && !/[,;]/.test(word.slice(word.lastIndexOf('@'))) && !/^[<(]/.test(words[at + 1] ?? '')
  return words.map((word, at) => (ends(word, at) ? `${word},` : word)).join(' ')
}

import { mayBeAddress } from '#domains/import/rules-addresses'
import { isOrMaySayNo, maySayNo, statusInWords } from './rules-status-in-words.ts'
import { columnRulesOf } from './rules-status-keywords.ts'
import { addressesIn, isWrittenLikeName } from './rules-words.ts'

/** A line of a pasted list. If it was wrapped, `text` has the line breaks, and `line` is the first number. */
export type PastedLine = { line: number; text: string }

// Not translated: the labels of an email's header. In `An: an@example.org`, the German one is a name.
export const mailLabel = /^[\s*>]*(?:to|cc|bcc|from|(?:an|von|à|de|para|cc[io])(?!:\s*[^\s@]+@\S+$))\s?:/i

/** Matches a bullet, or a number such as `1.`, `a)`, `(1)`, `#1` or `1 -`. After `1.`, the space may be missing. */
const listMark = /^\s*(?:(?:[-*•]|\d+[.)]|[a-z]\)|[[(]\d{1,3}[\])]|#\d+|\d{1,3} -)\s|\d+[.)](?=\p{Lu}\p{L}*[\s,]))/u

export const isListItem = (text: string): boolean => listMark.test(text)
export const withoutListMark = (text: string): string => text.replace(listMark, '')

/** The words at the start of a text, with the colon after them; empty if it has none. A time or link has no label. */
export function labelOf(text: string): string {
  const [label = ''] = /^[^@:："<]*[^\d@:："<]\d*(?<!mailto|https?)[:：](?!\d)\**/i.exec(text.slice(0, 200)) ?? []
  return /\p{L}/u.test(label) ? label : ''
}

/** `Status: active` says no more than `active`. */
export function withoutStatusLabel(text: string): string {
  const label = labelOf(text)
  return label && columnRulesOf(label, false).isStatus ? text.slice(label.length) : text
}

/** With `isAboutAbove`, the line is about the person above it, but a program gets it as a line of its own. */
type JoinedLine = PastedLine & { isAboutAbove: boolean }

/** The lines that aren't blank. Those that belong together, such as a wrapped To line, are joined. */
export function joinWrappedLines(lines: readonly string[], askAboutWords = false): JoinedLine[] {
  const joined: JoinedLine[] = []
  let hasLabel = false
  let person = ''
  for (const [at, text] of lines.entries()) {
    const isAboutAbove = text.trim() !== '' && isAboutPerson(person, text)
    if (!isAboutAbove) person = text
    if (!text.trim()) continue

    const open = joined.at(-1)
    const above = lines[at - 1] ?? ''
    const joinsPerson = isAboutAbove && (askAboutWords || countsForPrograms(above, text))
    if (open && above.trim() && (isWrapped(above, text, hasLabel) || joinsPerson)) open.text += `\n${text}`
    else {
      joined.push({ line: at + 1, text, isAboutAbove })
      hasLabel = labelOf(text) !== ''
    }
  }
  return joined
}

function isWrapped(above: string, text: string, hasLabel: boolean): boolean {
  if (!mayBeAddress(text) || labelOf(text) || isListItem(text)) return false
  // Gmail wraps after the opening bracket, and other programs within a name's quotation marks.
  if (above.trimEnd().endsWith('<') || (/(?:^|\s)"[^"@]+$/.test(above) && /^[^"@]+" ?</.test(text))) return true

  const isListOpen = hasLabel && (mayBeAddress(above) || mailLabel.test(above))
  if (isListOpen && (/[,;]$/.test(above.trimEnd()) || /^\s*[,;]/.test(text))) return true

  // A line that ends within a name has that name's start after its last separator.
  const end = above.slice(Math.max(...[',', ';', ':'].map((mark) => above.lastIndexOf(mark))) + 1)
  if (end === above || /[@)]/.test(end) || !/\p{L}/u.test(end) || statusInWords(end)) return false
  if (/^\s*</.test(text)) return hasLabel || mayBeAddress(above)

  const isInList = mayBeAddress(above) && (hasLabel || addressesIn(`${above} ${text}`).length > 2)
  return isInList && isWrittenLikeName(end) && /^[^<@]*</.test(text)
}

const isSetOff = (person: string, text: string) => text.startsWith('(') || text.search(/\S/) > person.search(/\S/)

/** Below a person's line, words that are indented, in brackets, or follow a label such as `Status:` are about them. */
export function isAboutPerson(person: string, text: string): boolean {
  if (!mayBeAddress(person) || mayBeAddress(text) || text.trimEnd().endsWith(':')) return false
  if (isSetOff(person, text)) return true

  const label = labelOf(text)
  if (!label) return false

  // `RSVP: declined` is a status, but `Going: Gus` is none.
  const { isStatus, no } = columnRulesOf(label, false)
  return isStatus === true || (no === 'no' && isOrMaySayNo(text.slice(label.length)))
}

/** For programs, only the first line below a person counts, and after a label only a no. */
function countsForPrograms(above: string, text: string): boolean {
  return mayBeAddress(above) && (isSetOff(above, text) || maySayNo(text.slice(labelOf(text).length)))
}

import { isMarked, type ListLine, type Place } from './rules-headings.ts'
import { isListItem, labelOf } from './rules-pasted-lines.ts'
import { maySayNo, statusInWords } from './rules-status-in-words.ts'
import { addressesIn, isNameOf, isWrittenLikeName, partsOf } from './rules-words.ts'

// Release 0.14.0 guessed which lines are headings. Programs rely on the people that it imported, and their `meanings` name
// its headings. So this must not change. By itself, it leaves no one out.

/** Whether a text without an address is marked as a heading, or begins with words about a status. */
export function mayBeHeading(text: string): boolean {
  return isMarked(text) || (!labelOf(text) && statusInWords(partsOf(text)[0] ?? '') !== undefined)
}

export function isGuessedHeading({ text, isCell }: ListLine, place: Place): boolean {
  const { isBelowHeading, isAfterGap, heading, next } = place
  const [first = '', secondPart] = partsOf(text)
  if (text.includes('@')) return text.trimEnd().endsWith(':') && maySayNo(first)
  if (mayBeHeading(text)) return true
  if (labelOf(text)) return isAfterGap && maySayNo(text.slice(labelOf(text).length))
  if (isCell || isBelowHeading || isListItem(text) || text.startsWith('(') || /\w\.[a-z]{2}/.test(text)) return false
  if (!first || isNameOf(addressesIn(next)[0] ?? '', text)) return false

  const isFullName = first.includes(' ') && isWrittenLikeName(first)
  if (isAfterGap) return !(isFullName && (secondPart || maySayNo(heading)))

  return !(isFullName || secondPart || isMarked(heading) || maySayNo(heading))
}

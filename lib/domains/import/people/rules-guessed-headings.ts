import { isMarked, type ListLine, mayBeHeading, type Place } from './rules-headings.ts'
import { isListItem, labelOf } from './rules-pasted-lines.ts'
import { maySayNo } from './rules-status-in-words.ts'
import { addressesIn, isNameOf, isWrittenLikeName, partsOf } from './rules-words.ts'

/**
 * Guesses whether a line is a heading, for the API and the command. A better guess would change whom an existing program
 * imports, and which headings its `meanings` find.
 */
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

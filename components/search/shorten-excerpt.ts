import type { Excerpt } from '#domains/search/schema'

/** Less than a line on a phone, so that the first match is within the two lines that a result shows. */
const maxCharsBeforeMatch = 30

/**
 * Drops more words from an excerpt that begins within its text, so that its first match comes early. One that shows the
 * text's beginning stays whole. The API keeps the longer start.
 */
export function withEarlyMatch(parts: Excerpt): Excerpt {
  const [first, ...rest] = parts
  if (!first?.text.startsWith('… ') || rest.length === 0 || first.text.length <= maxCharsBeforeMatch) return parts

  const space = first.text.indexOf(' ', first.text.length - maxCharsBeforeMatch)
  return [{ text: `… ${space < 0 ? '' : first.text.slice(space + 1)}`, match: false }, ...rest]
}

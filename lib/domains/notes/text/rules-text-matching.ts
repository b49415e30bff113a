import { normalizeForMatching } from '#lib/text/find-in-markdown'

/** A text to look for. It doesn't count inside those of `sparedIn`: see `search_phrases` in prisma/sql/search-words.sql. */
export type Phrase = string | { text: string; sparedIn: readonly string[] }

export const textOfPhrase = (phrase: Phrase): string => (typeof phrase === 'string' ? phrase : phrase.text)

function occursIn(normalized: string, phrase: Phrase): boolean {
  const sought = normalizeForMatching(textOfPhrase(phrase))
  if (sought.trim() === '' || !normalized.includes(sought)) return false
  if (typeof phrase === 'string') return true

  // With a space of its own at each end of every word, two texts in a row can both be cut out.
  const spaced = (text: string) => text.replaceAll(/(?<=\S) (?=\S)/g, '  ')
  const visible = phrase.sparedIn.map(normalizeForMatching).filter((one) => one.includes(sought))
  const rest = visible.reduce((text, one) => text.replaceAll(spaced(one), '\n'), spaced(normalized))
  return rest.includes(spaced(sought))
}

/** Filters `phrases` to those that occur in `text` as whole words. */
export function filterTextsContainedIn<P extends Phrase>(text: string, phrases: readonly P[]): P[] {
  const normalized = normalizeForMatching(text)
  return phrases.filter((phrase) => occursIn(normalized, phrase))
}

export function containsAny(text: string, phrases: readonly Phrase[]): boolean {
  return filterTextsContainedIn(text, phrases).length > 0
}

/** The first of `texts` that contains nothing that a moderator has hidden. */
export function firstWithoutHidden(texts: readonly string[], hidden: readonly Phrase[]): string | null {
  return texts.find((text) => !containsAny(text, hidden)) ?? null
}

/** Removes the lines that contain one of `phrases`, except those that `kept` has too. */
export function withoutLinesQuoting(markdown: string, phrases: readonly Phrase[], kept: string): string {
  const quoted = filterTextsContainedIn(markdown, phrases)
  const keptLines = new Set(kept.split('\n').map((line) => line.trim()))

  return markdown
    .split('\n')
    .filter((line) => keptLines.has(line.trim()) || !containsAny(line, quoted))
    .join('\n')
}

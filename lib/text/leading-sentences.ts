import { cutAtWord } from './unicode.ts'

// The period after an ordinal, as in "14. März", ends no sentence.
const sentenceEnd = /(?!(?<=(?:^| )\d\d?)\. )[.!?]["”’»)]?(?= \P{Ll}|$)|[。！？]/gu

/** Matches an abbreviation at the end of a text. */
export const abbreviation = /(?:^|[\s(])(?:\p{L}\.\p{L}|\p{L}|Dr|Mrs?|Ms|Prof|St|N[or]|vs|cf|approx|bzw|ca)\.$/u

function hasBalancedBracketsAndQuotes(text: string): boolean {
  const count = (marks: RegExp) => text.match(marks)?.length ?? 0
  return count(/\(/g) <= count(/\)/g) && count(/["“”„]/g) % 2 === 0
}

/** The whole sentences that fit in `most` characters. Empty if the text doesn't begin with a sentence. */
export function leadingSentences(text: string, most = 300): string {
  const words = text
    .slice(0, 10 * most)
    .replace(/\s+/g, ' ')
    .trim()
  if (/^\p{Ll}+(?:\s|$)/u.test(words)) return ''
  const starts = words.matchAll(sentenceEnd).map((end) => words.slice(0, end.index + end[0].length))
  return (
    [...starts].findLast(
      (start) => start.length <= most && !abbreviation.test(start) && hasBalancedBracketsAndQuotes(start),
    ) ?? ''
  )
}

/** Shortens a text to the whole sentences that fit. If none does, it cuts at a word. */
export function cutAtSentence(text: string, length: number): string {
  if (text.length <= length) return text

  return leadingSentences(text, length) || cutAtWord(text, length)
}

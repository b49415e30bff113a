import { spacedWord } from './unicode.ts'

/** Matches a word or one punctuation character. In writing systems without spaces, each character is a token. */
const token = new RegExp(`${spacedWord}|\\S`, 'gu')

/**
 * Normalizes a text to space-separated tokens, with a space at each end. Drops case, escapes, emphasis and
 * percent-encoding, so that a board's text and its Markdown in the draft notes compare equal.
 */
export function normalizeForMatching(text: string): string {
  const decoded = text.replace(/%([2-7][0-9a-f])/gi, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  )
  return [
    '',
    ...(decoded
      .replace(/[\\*_`<>]/g, '')
      .toLowerCase()
      .match(token) ?? []),
    '',
  ].join(' ')
}

/** Normalizes a Markdown line and strips its heading or list marker. */
export const withoutMarker = (line: string) =>
  normalizeForMatching(line.replace(/^\s*(?:(?:#{1,6}|[*+-]|\d+[.)]|\[[ x]\]) +)*/i, ''))

const isWord = (token = '') => /[\p{L}\p{N}]/u.test(token)

/**
 * Returns a function that tells whether a board item's text is in the notes. The text counts only if it has punctuation
 * or a line's start or end on both sides, so it is not just part of a longer phrase. A text of one or two words must
 * also start its line, since it could easily appear by chance.
 */
export function makeTextInNotesTest(markdown: string): (text: string) => boolean {
  const lines = `\n${markdown
    .split('\n')
    .flatMap((line) => [withoutMarker(line), normalizeForMatching(line)])
    .join('\n')}\n`
  return (text) => {
    const words = normalizeForMatching(text)
    const isShort = words.trim().split(' ').length <= 2
    for (let at = lines.indexOf(words); at >= 0; at = lines.indexOf(words, at + 1)) {
      const [before, after] = [lines[at - 1], lines[at + words.length]]
      if ((isShort ? before === '\n' : !isWord(before)) && !isWord(after)) return true
    }
    return false
  }
}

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

export const withoutListOrHeadingMarker = (line: string): string =>
  line.replace(/^\s*(?:(?:#{1,6}|[*+-]|\d+[.)]|\[[ x]\]) +)*/i, '')

/** Normalizes a Markdown line and strips its heading or list marker. */
export const withoutMarker = (line: string) => normalizeForMatching(withoutListOrHeadingMarker(line))

/** Two texts are the same item if this is equal. An editor may have added or removed a full stop. */
export const wholeItemKeyOf = (text: string): string => normalizeForMatching(text).replace(/(?: [.!?…。]){1,9} $/, ' ')

const isWord = (token = '') => /[\p{L}\p{N}]/u.test(token)

const isShort = (words: string) => words.trim().split(' ').length <= 2

/** Removes those of `others` that are longer than the normalized `words` and contain them. */
function withoutLongerTexts(normalized: string, words: string, others: readonly string[]): string {
  const longer = others.map(normalizeForMatching).filter((one) => one !== words && one.includes(words))
  return longer.reduce((rest, one) => rest.replaceAll(one, ' … '), normalized)
}

/**
 * Returns a function that tells whether a board item's text is in the notes. The text counts only if it has punctuation
 * or a line's start or end on both sides, so it is not just part of a longer phrase. A text of one or two words must
 * also start its line, since it could easily appear by chance. It never counts as a part of one of `others`.
 */
export function makeTextInNotesTest(markdown: string): (text: string, others?: readonly string[]) => boolean {
  const all = `\n${markdown
    .split('\n')
    .flatMap((line) => [withoutMarker(line), normalizeForMatching(line)])
    .join('\n')}\n`
  return (text, others = []) => {
    const words = normalizeForMatching(text)
    const lines = withoutLongerTexts(all, words, others)
    for (let at = lines.indexOf(words); at >= 0; at = lines.indexOf(words, at + 1)) {
      const [before, after] = [lines[at - 1], lines[at + words.length]]
      if ((isShort(words) ? before === '\n' : !isWord(before)) && !isWord(after)) return true
    }
    return false
  }
}

/** Like `makeTextInNotesTest`, but a text of three words or more also counts in the middle of a sentence. */
export function isQuotedIn(markdown: string, text: string, others: readonly string[]): boolean {
  const words = normalizeForMatching(text)
  if (isShort(words)) return makeTextInNotesTest(markdown)(text, others)

  return withoutLongerTexts(normalizeForMatching(markdown), words, others).includes(words)
}

/** Whether `text` has all the words of `part` in a row, whatever their case and punctuation. */
export function hasWordsOf(text: string, part: string): boolean {
  const wordsOf = (one: string, gap: string) => normalizeForMatching(one.replace(/\p{P}/gu, gap))
  return ['', ' '].some((gap) => wordsOf(text, gap).includes(wordsOf(part, gap)))
}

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

/** Two texts are the same item if this is equal. An editor may have added or removed a full stop. */
export const wholeItemKeyOf = (text: string): string => normalizeForMatching(text).replace(/(?: [.!?…。]){1,9} $/, ' ')

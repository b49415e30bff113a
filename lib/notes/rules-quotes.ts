/** A word, or a single sign. Scripts without spaces count by character. */
const token = /(?:(?![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}])[\p{L}\p{M}\p{N}])+|\S/gu

/**
 * The words and signs of a text, each between spaces. It's the same for a board's text and for its Markdown: without case, escapes,
 * emphasis and the percent-encoding of the draft's URLs.
 */
export function normalized(text: string): string {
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

/** The texts from a board that another text quotes, as whole words. */
export function quotedIn(text: string, texts: readonly string[]): string[] {
  const all = normalized(text)
  return texts.filter((one) => normalized(one).trim() !== '' && all.includes(normalized(one)))
}

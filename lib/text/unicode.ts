import { perLanguage } from '#lib/language'

// Letters, words, folding, sorting, cutting and direction, for text in any script.

/** A character of Thai, Lao, Burmese, Khmer, Japanese, Chinese or Korean, as in the SQL function `search_words`. */
export const unspacedScripts =
  '[\\u0e00-\\u0eff\\u1000-\\u109f\\u1780-\\u17ff\\u3005\\u3041-\\u3096\\u30a1-\\u30fa\\u30fc-\\u30ff\\u3400-\\u9fff\\uac00-\\ud7af\\u{20000}-\\u{3134f}]'

/** A word of a script with spaces between its words. */
export const spacedWord = `(?:(?!${unspacedScripts})[\\p{L}\\p{M}\\p{N}])+`

const graphemes = perLanguage((language) => new Intl.Segmenter(language))
const words = perLanguage((language) => new Intl.Segmenter(language, { granularity: 'word' }))
const collator = perLanguage((language) => new Intl.Collator(language, { numeric: true }))
const withoutOpeningSigns = (text: string) => text.replace(/^[^\p{L}\p{N}]+/u, '')

/** A text's characters as a reader counts them: a flag, or a letter with its marks, is one. */
export const charactersOf = (text: string): string[] => Array.from(graphemes().segment(text), ({ segment }) => segment)

/** A text's words, also where no spaces separate them. */
export const splitWords = (text: string): string[] =>
  [...words().segment(text)].flatMap(({ segment }) => (/[\p{L}\p{N}]/u.test(segment) ? segment : []))

/** Sorts as a dictionary of the site's language does. In SQL, use `alphabeticalSql`. */
export const compareText = (one: string, other: string): number =>
  collator().compare(withoutOpeningSigns(one), withoutOpeningSigns(other))

export const byName = (one: { name: string }, other: { name: string }): number => compareText(one.name, other.name)

/** Cuts a text before the word that doesn't fit, or within it if it is very long, and adds an ellipsis. */
export function cutAtWord(text: string, length: number): string {
  if (text.length <= length) return text
  const start = text.slice(0, length + 30)
  const space = text.slice(0, length).search(/[ \n][^ \n]{0,30}$/)
  const word = words().segment(start).containing(length)?.index ?? 0
  const end = space > 0 ? space : word > length / 2 ? word : graphemes().segment(start).containing(length)?.index
  return `${text.slice(0, end).replace(/[ .,;:、。،]{1,30}$/, '')}…`
}

/** The digit 0 to 9 for a digit of any script. Unicode keeps each script's ten digits together, starting with zero. */
function asciiDigitOf(digit: string): string {
  let value = 0
  while (/\p{Nd}/u.test(String.fromCodePoint((digit.codePointAt(0) ?? 0) - value - 1))) value++
  return String(value % 10)
}

/** Replaces full-width characters, and the digits and commas of other scripts, with ASCII. */
export const withAsciiSigns = (text: string): string =>
  text
    .replace(/[\uFF01-\uFF5E\u3000]/g, (sign) => sign.normalize('NFKC'))
    .replace(/(?!\d)\p{Nd}/gu, asciiDigitOf)
    .replace(comma, ',')

/** A comma of any script. */
export const comma = /[,，、､،]/g

/** Accents, and the marks that Arabic and Hebrew mostly leave out. The vowel signs of Hindi or Thai spell a word, and stay. */
const optionalMark =
  /(?![\u3099\u309A])(?=\p{M})[\p{Diacritic}\p{sc=Inherited}\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}]|\u0640/gu

/** Letters that people type for each other, but that Unicode doesn't split into a letter and a mark. */
const plainLetters: Readonly<Record<string, string>> = {
  ...{ ø: 'o', ł: 'l', đ: 'd', ð: 'd', ı: 'i', ß: 'ss', æ: 'ae', œ: 'oe', þ: 'th', ς: 'σ' },
  ...{ '\u0649': '\u064A', '\u06CC': '\u064A', '\u06A9': '\u0643', '\u0629': '\u0647', '\u0671': '\u0627' },
}

/** A text in lower case and without marks, for comparing. The SQL function `search_fold` does this too, and drops punctuation. */
export const fold = (text: string): string =>
  text
    .normalize('NFKD')
    .replace(optionalMark, '')
    .toLowerCase()
    .replace(/\P{ASCII}/gu, (letter) => plainLetters[letter] ?? letter)
    .replace(/[\u0660-\u0669\u06F0-\u06F9]/g, asciiDigitOf)
    // Unicode counts the apostrophes in Kaʻiulani and обʼєкт as letters.
    .replace(/[ʹ-ʿ]/g, "'")

/** The letters that Arabic and Hebrew join to the next word for "and", "the", "to" and the like. `search_parts` has them too. */
const joinedPrefix = /^[\u0648\u0641\u0628\u0643\u0644\u0627\u05D5\u05E9\u05D4\u05D1\u05DC\u05DB\u05DE]{1,4}/

/** A folded word, and what is left of it behind each possible joined prefix. */
export const withoutJoinedPrefixes = (word: string): string[] =>
  Array.from({ length: 1 + (joinedPrefix.exec(word)?.[0].length ?? 0) }, (_, at) => word.slice(at))

export const hasRightToLeft = (text: string): boolean =>
  /[\u0590-\u08FF\uFB1D-\uFDFF\uFE70-\uFEFC\u{10800}-\u{10FFF}\u{1E800}-\u{1EFFF}]/u.test(text)

/** Right to left if the first word is, or half of the words. `dir="auto"` gets Arabic that begins with "Docker" wrong. */
export function directionOf(text: string): 'ltr' | 'rtl' {
  if (!hasRightToLeft(text)) return 'ltr'
  const all = (text.replace(/https?:\S+/g, '').match(/\p{L}[\p{L}\p{M}]*/gu) ?? ['']).map(hasRightToLeft)
  return all[0] || 2 * all.filter(Boolean).length >= all.length ? 'rtl' : 'ltr'
}

/**
 * Punctuation outside ASCII ends a web address, except what the titles of wiki pages have: dashes, apostrophes and middle dots.
 * So does a Japanese particle right after it.
 */
const afterUrl = /(?![\p{ASCII}\p{Pd}’·・\u05F3\u05F4])[\p{P}｜＜＞～]|(?<=[A-Za-z\d])\p{sc=Hiragana}/u

/** The web address that a run of characters begins with, without the sentence's punctuation. A bracket that it opened stays. */
export function leadingUrlOf(run: string): string {
  const [address = ''] = run.split(afterUrl, 1)
  let end = address.length
  let unopened = address.split(')').length - address.split('(').length
  while (/[.,;:!?'’"\]}–—·・\u05F4]/.test(address.charAt(end - 1)) || (address[end - 1] === ')' && unopened-- > 0))
    end--
  return address.slice(0, end)
}

/** Wraps a title or name in Unicode isolates, so that right-to-left text does not reorder the words around it. */
export function isolateBidi(text: string): string {
  return hasRightToLeft(text) ? `\u2068${text}\u2069` : text
}

import { commonWords, nameParticles } from './rules-common-words.ts'

/** Writing systems that don't put spaces around a name. */
const unspacedScripts = '\\p{Script=Han}\\p{Script=Hiragana}\\p{Script=Katakana}\\p{Script=Hangul}\\p{Script=Thai}'
const spacedWord = new RegExp(`(?:(?![${unspacedScripts}])[\\p{L}\\p{M}])+`, 'gu')
const unspacedWord = new RegExp(`[${unspacedScripts}ー]{2,}`, 'gu')

/** Letters that Unicode does not split into a plain letter and an accent. */
const asciiLetters: Record<string, string> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ı: 'i',
}

/** Lowercases a word and removes its accents. */
function foldCaseAndAccents(word: string): string {
  const bare = word.normalize('NFKD').toLowerCase().replace(/\p{M}/gu, '')
  return bare.replace(/[^a-z]/g, (letter) => asciiLetters[letter] ?? letter)
}

/** A range of character offsets in a text. */
export type TextRange = { from: number; to: number }

/**
 * Finds where any word of these names occurs in a text, in order. Ignores accents and case, but a name that is also an
 * ordinary word ("Will") matches only where it is used as a name.
 */
export function findNameRanges(text: string, names: readonly string[]): TextRange[] {
  // Also match names without punctuation or spaces, to find O'Brien in "OBrien" and Mary-Jane in "maryjane".
  const spellings = names.flatMap((name) => [name, name.replace(/[-'’]/g, ''), name.replace(/[\s'’-]/g, '')])
  const words = spellings.flatMap((name) => name.match(spacedWord) ?? []).map(foldCaseAndAccents)
  const wanted = new Set(words.filter((word) => word.length > 1 && !nameParticles.has(word)))
  const places: TextRange[] = []
  for (const { 0: word, index: from } of text.matchAll(spacedWord)) {
    const [key, to] = [foldCaseAndAccents(word), from + word.length]
    if (!wanted.has(key)) continue
    if (!commonWords.has(key) || isUsedAsName(word, text.slice(Math.max(0, from - 20), from), text.slice(to, to + 20)))
      places.push({ from, to })
  }
  for (const word of new Set(names.flatMap((name) => name.normalize('NFC').match(unspacedWord) ?? [])))
    for (const { index: from } of text.matchAll(new RegExp(word, 'g'))) places.push({ from, to: from + word.length })
  return places.sort((one, other) => one.from - other.from)
}

const attributionAfterName =
  /^(?:['’]s\b| (?:said|says|asked|asks|thinks|thought|told|mentioned|suggested|agreed|disagreed)\b)/
const startsSentence = /(?:^|[\n.!?:#>*\]-])[\s*_"“(]{0,5}$/
const subjectAfterVerb = /^ (?:i|we|you|they|he|she|it|this|that|these|those|there|the|an?|my|our|your|their|anyone)\b/i

/**
 * Whether a common word is used as a name: true for "Will agreed" and "@will", false for "it will scale" and "Will this
 * scale?".
 */
function isUsedAsName(word: string, before: string, after: string): boolean {
  if (before.endsWith('@') || attributionAfterName.test(after)) return true
  return word !== word.toLowerCase() && !(startsSentence.test(before) && subjectAfterVerb.test(after))
}

/** The parts of these names that occur in a text, spelled as in the text. */
export function namesIn(text: string, names: readonly string[]): string[] {
  return [...new Set(findNameRanges(text, names).map(({ from, to }) => text.slice(from, to).normalize('NFC')))]
}

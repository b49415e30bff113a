/** Scripts without spaces between words. */
const unspacedScripts = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Script=Thai}]/u
const particles = new Set('da de del der di do dr el la le mr mrs ms of the van von'.split(' '))

/**
 * The words of these names that stand in a text, as the text spells them. A word in lower case counts only if its owner writes
 * it that way, so that Will is found and "will" is not.
 */
export function namesIn(text: string, names: readonly string[]): string[] {
  const plain = text.normalize('NFC')
  const words = new Set(wordsOf(plain))
  const parts = names.flatMap((name) => wordsOf(name.normalize('NFC')))
  const spellings = parts
    .filter((part) => part.length > 1 && /\p{L}/u.test(part) && !particles.has(part.toLowerCase()))
    .flatMap((part) => [part, part.toUpperCase(), part.charAt(0).toUpperCase() + part.slice(1).toLowerCase()])
  return [...new Set(spellings)].filter((part) => (unspacedScripts.test(part) ? plain.includes(part) : words.has(part)))
}

const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []

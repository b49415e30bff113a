import { normalizeForMatching } from '#lib/text/find-in-markdown'

// Tells a text that an editor has mended from one in other words.

/** Two words are the same if they share a form. A form lacks up to one letter, which allows for any single typo. */
type Word = { size: number; forms: string[] }

const address = /(https?:\/\/[^\s<>]+)/i
const mayHaveTypo = /^\p{L}{3,30}$/u

const tokensOf = (text: string): string[] =>
  normalizeForMatching(text.normalize('NFD').replace(/['’]|[\u0300-\u036f]/g, '')).match(/[\p{L}\p{M}\p{N}]+/gu) ?? []

const withoutOneLetter = (word: string) => [...word].map((_, at, letters) => letters.toSpliced(at, 1).join(''))

/** Two neighbors can be one word in the other text: "a lot" and "alot", or "I am" and "im". */
function formsOfPair(first: string | undefined, second: string | undefined): string[] {
  if (!first || !second || !/^\p{sc=Latin}+$/u.test(first + second)) return []

  return (first + second).length <= 3 ? [first + second, ...withoutOneLetter(first + second)] : [first + second]
}

/** A web address is one word, since two addresses of one site share most of their parts. */
function wordsOf(text: string): Word[] {
  const all = text.split(address).flatMap((part, at) => (at % 2 ? `/${tokensOf(part).join('')}` : tokensOf(part)))

  const words = all.map((word, at) => {
    const pairs = [...formsOfPair(all[at - 1], word), ...formsOfPair(word, all[at + 1])]
    const forms = new Set([word, ...(mayHaveTypo.test(word) ? withoutOneLetter(word) : []), ...pairs])
    return { size: [...word].length, forms: [...forms] }
  })
  return words.filter((_, at) => all.indexOf(all[at] ?? '') === at)
}

const sizeOf = (words: Iterable<Word>): number => [...words].reduce((sum, { size }) => sum + size, 0)

/** The words of the original and of the edited text that the other has too. */
type Shared = { original: Set<Word>; edited: Set<Word> }

/** Up to 1, and 0 unless the texts are clearly similar. Long words count more than short ones. */
function similarityOf(original: readonly Word[], edited: readonly Word[], shared: Shared): number {
  const ofEdited = sizeOf(shared.edited) / sizeOf(edited)
  const mean = (ofEdited + sizeOf(shared.original) / sizeOf(original)) / 2
  // One or two words are easily shared by chance.
  const isShort = shared.edited.size < 3 && sizeOf(shared.edited) < 20

  return ofEdited > 1 / 2 && mean > (isShort ? 0.9 : 2 / 3) ? mean : 0
}

/** The pairs in which `edited` is clearly similar to `original`, most similar first. */
export function similarPairsOf<Original extends { words: string }, Edited extends { words: string }>(
  originals: readonly Original[],
  candidates: readonly Edited[],
): { original: Original; edited: Edited }[] {
  if (originals.length === 0) return []

  const parsed = candidates.map((edited) => ({ edited, words: wordsOf(edited.words) }))
  const find = indexOfWords(parsed)

  const pairs = originals.flatMap((original) => {
    const words = wordsOf(original.words)
    return [...find(words)].map(([candidate, shared]) => ({
      original,
      edited: candidate.edited,
      similarity: similarityOf(words, candidate.words, shared),
    }))
  })
  return pairs.filter(({ similarity }) => similarity > 0).toSorted((a, b) => b.similarity - a.similarity)
}

/** Returns a function that finds the texts with any of some words. Comparing all pairs takes seconds in long notes. */
function indexOfWords<Text extends { words: readonly Word[] }>(
  texts: readonly Text[],
): (sought: readonly Word[]) => Map<Text, Shared> {
  const places = new Map<string, { text: Text; word: Word }[]>()
  for (const text of texts)
    for (const word of text.words)
      for (const form of word.forms) {
        const list = places.get(form) ?? []
        list.push({ text, word })
        places.set(form, list)
      }

  return (sought) => {
    const found = new Map<Text, Shared>()
    for (const original of sought)
      for (const { text, word } of original.forms.flatMap((form) => places.get(form) ?? [])) {
        const shared = found.get(text) ?? { original: new Set(), edited: new Set() }
        shared.original.add(original)
        shared.edited.add(word)
        found.set(text, shared)
      }
    return found
  }
}

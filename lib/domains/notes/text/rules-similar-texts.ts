import { diffChars } from 'diff'
import { normalizeForMatching } from '#lib/text/find-in-markdown'

// Tells a text that an editor has mended from one in other words.

/** Two words are the same if they share a form. A form lacks up to one letter, which allows for any single typo. */
type Word = { size: number; forms: string[] }

const address = /(https?:\/\/[^\s<>]+)/i
const mayHaveTypo = /^\p{L}{3,30}$/u

const tokensOf = (text: string): string[] =>
  normalizeForMatching(text.normalize('NFD').replace(/['’]|[\u0300-\u036f]/g, '')).match(/[\p{L}\p{M}\p{N}]+/gu) ?? []

const withoutOneLetter = (word: string) => [...word].map((_, at, letters) => letters.toSpliced(at, 1).join(''))

/** A web address is one word, since two addresses of one site share most of their parts. */
function wordsOf(text: string): Word[] {
  const all = text.split(address).flatMap((part, at) => (at % 2 ? `/${tokensOf(part).join('')}` : tokensOf(part)))

  return [...new Set(all)].map((word) => ({
    size: [...word].length,
    forms: [...new Set([word, ...(mayHaveTypo.test(word) ? withoutOneLetter(word) : [])])],
  }))
}

const sizeOf = (words: Iterable<Word>): number => [...words].reduce((sum, { size }) => sum + size, 0)

/** The words of the original and of the edited text that the other has too. */
type Shared = { original: Set<Word>; edited: Set<Word> }

/** Up to 1, and 0 unless the texts are clearly similar. Long words count more than short ones. */
function similarityOfWords(original: readonly Word[], edited: readonly Word[], shared: Shared): number {
  const ofEdited = sizeOf(shared.edited) / sizeOf(edited)
  const mean = (ofEdited + sizeOf(shared.original) / sizeOf(original)) / 2
  // One or two words are easily shared by chance.
  const isShort = shared.edited.size < 3 && sizeOf(shared.edited) < 20

  return ofEdited > 1 / 2 && mean > (isShort ? 0.9 : 2 / 3) ? mean : 0
}

const maxLettersOfShortText = 40

/** The letters of a short text, whose few words may all be misspelled, joined or split. Null for any other. */
function lettersOf(text: string): string | null {
  const letters = tokensOf(text).join('')
  return letters.length <= maxLettersOfShortText && !address.test(text) ? letters : null
}

/** The share of two texts' letters that they have in the same order, if it is over five in six. Numbers must be equal. */
function similarityOfLetters(original: string | null, edited: string | null): number {
  if (!original || !edited || original.replace(/\D/g, '') !== edited.replace(/\D/g, '')) return 0

  const length = original.length + edited.length
  const maxEditLength = Math.floor(length / 6)
  const changes =
    Math.abs(original.length - edited.length) <= maxEditLength && diffChars(original, edited, { maxEditLength })
  if (!changes) return 0

  return 1 - changes.reduce((sum, { added, removed, count }) => (added || removed ? sum + count : sum), 0) / length
}

/** The pairs in which `edited` is clearly similar to `original`, most similar first. */
export function similarPairsOf<Original extends { words: string }, Edited extends { words: string }>(
  originals: readonly Original[],
  candidates: readonly Edited[],
): { original: Original; edited: Edited }[] {
  if (originals.length === 0) return []

  const parsed = candidates.map((edited) => ({
    edited,
    words: wordsOf(edited.words),
    letters: lettersOf(edited.words),
  }))
  const short = parsed.filter(({ letters }) => letters)
  const find = indexOfWords(parsed)

  const pairs = originals.flatMap((original) => {
    const words = wordsOf(original.words)
    const letters = lettersOf(original.words)
    const pairWith = ({ edited }: (typeof parsed)[number], similarity: number) => ({ original, edited, similarity })

    return [
      ...[...find(words)].map(([one, shared]) => pairWith(one, similarityOfWords(words, one.words, shared))),
      ...(letters ? short : []).map((one) => pairWith(one, similarityOfLetters(letters, one.letters))),
    ]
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

import SearchableMap from 'minisearch/SearchableMap'
import { indexedWordsOf, termOf } from './terms.ts'

/** The manual's whole words. Typos are corrected against these, because a typo changes where the stemmer cuts a word. */
export class Vocabulary {
  readonly #countByWord = new SearchableMap<number>()
  readonly #terms = new Set<string>()

  add(text: string): void {
    for (const word of indexedWordsOf(text)) {
      const term = termOf(word)
      if (term === null) continue

      this.#countByWord.update(word, (count = 0) => count + 1)
      this.#terms.add(term)
    }
  }

  /** A word that the manual has in no form may be the beginning of one, or have a typo. Otherwise it stays as typed. */
  meaningOf(typed: string): string {
    const term = termOf(typed)
    if (term === null || this.#terms.has(term)) return typed

    return this.#completionOf(typed) ?? this.#correctionOf(typed) ?? typed
  }

  /** The most common word that begins like this. */
  #completionOf(typed: string): string | undefined {
    if (typed.length < 3) return undefined

    const words = [...this.#countByWord.atPrefix(typed)].map(([word, count]) => ({ word, count }))
    return words.toSorted((one, other) => other.count - one.count)[0]?.word
  }

  /** The most common of the nearest words. */
  #correctionOf(typed: string): string | undefined {
    const near = this.#countByWord.fuzzyGet(typed, allowedEditsOf(typed))
    const words = [...near].map(([word, [count, edits]]) => ({ word, count, edits }))

    return words.toSorted((one, other) => one.edits - other.edits || other.count - one.count)[0]?.word
  }
}

/** Two swapped letters count as two edits. */
function allowedEditsOf({ length }: string): number {
  if (length > 6) return 2
  return length > 4 ? 1 : 0
}

import MiniSearch, { type SearchResult } from 'minisearch'
import { cutAtWord } from '#lib/text/unicode'
import type { HelpSection } from './sections.ts'

/** Tasks and rules are on the organizers' pages. */
export type FindableSection = HelpSection & { kind: 'task' | 'rule' | 'other' }

export type HelpResult = Pick<HelpSection, 'href' | 'heading' | 'pageTitle'> & { excerpt: string }

const maxResults = 12
const excerptLength = 160
const weightOfKind = { task: 2, rule: 1.25, other: 0.5 }

// Not translated: words of a question that say nothing about its subject. The manual is in English.
const fillerWords = new Set(
  `a an and are at be by can do does for from how i if in is it its me my of on or our s t that the their them to we
  what when where why with you your`.split(/\s+/),
)

/** Searches the sections of the manual, in memory. A word also finds the words that begin with it, and allows a typo. */
export class HelpSearch {
  readonly #sections: FindableSection[] = []
  readonly #index = new MiniSearch({ fields: ['heading', 'pageTitle', 'text'], tokenize: wordsOf, processTerm: termOf })

  add(sections: readonly FindableSection[]): void {
    for (const section of sections) {
      this.#index.add({ ...section, id: this.#sections.length })
      this.#sections.push(section)
    }
  }

  find(typed: string): HelpResult[] {
    const wanted = new Set(termsOf(typed)).size
    const matches = this.#index.search(typed, {
      prefix: (term) => term.length > 2,
      // Two swapped letters count as two edits.
      fuzzy: (term) => term.length > 5 && (term.length > 7 ? 2 : 1),
      boost: { heading: 4 },
      boostDocument: (id) => weightOfKind[this.#sections[id]?.kind ?? 'other'],
    })

    // The matches come sorted by score, and a group keeps that order.
    return matches
      .flatMap((match) => {
        const section = this.#sections[match.id]
        return section ? { section, match, group: groupOf(section, match, wanted) } : []
      })
      .toSorted((one, other) => one.group - other.group)
      .slice(0, maxResults)
      .map(({ section, match }) => resultOf(section, match))
  }
}

function resultOf(section: HelpSection, match: SearchResult): HelpResult {
  const { href, heading, pageTitle } = section

  return { href, heading, pageTitle, excerpt: excerptOf(section, match) }
}

/**
 * First come the tasks whose heading has all `wanted` words, then such rules and titles of pages. Then come the tasks
 * that have the words anywhere, and then the rest.
 */
function groupOf({ kind, heading, pageTitle }: FindableSection, { queryTerms }: SearchResult, wanted: number): number {
  if (queryTerms.length < wanted || (kind === 'other' && heading !== pageTitle)) return 3

  const ofHeading = termsOf(heading)
  const isInHeading = queryTerms.every((term) => ofHeading.some((word) => word.startsWith(term)))
  if (isInHeading) return kind === 'task' ? 0 : 1

  return kind === 'task' ? 2 : 3
}

/** Begins at the first sentence with a word that was found, unless the heading has one. */
function excerptOf({ text }: HelpSection, { terms, match }: SearchResult): string {
  const isInHeading = Object.values(match).flat().includes('heading')
  const sentences = text.split(/(?<=[.?·]) /)
  const first = sentences.findIndex((sentence) => termsOf(sentence).some((term) => terms.includes(term)))

  return cutAtWord(sentences.slice(isInHeading ? 0 : Math.max(0, first)).join(' '), excerptLength)
}

function wordsOf(text: string): string[] {
  return (
    text
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .match(/[\p{L}\p{N}]+/gu) ?? []
  )
}

/** Drops common English endings, so that “canceled”, “cancelling” and “cancels” are one term. Null for a filler word. */
function termOf(word: string): string | null {
  const lower = word.toLowerCase()
  if (fillerWords.has(lower)) return null

  return lower.replace(/(?<=.{3})(?:ing|ed|e)?s?$/, '').replace(/(?<=.{3})(?<=(\p{L}))\1$/u, '')
}

const termsOf = (text: string): string[] => wordsOf(text).flatMap((word) => termOf(word) ?? [])

import MiniSearch, { type SearchResult } from 'minisearch'
import { cutAtWord } from '#lib/text/unicode'
import type { HelpSection } from './sections.ts'
import { indexedWordsOf, termOf, termsOf, typedWordsOf } from './terms.ts'

/** Tasks and rules are on the organizers' pages. */
export type FindableSection = HelpSection & { kind: 'task' | 'rule' | 'other' }

export type HelpResult = Pick<HelpSection, 'href' | 'heading' | 'pageTitle'> & { excerpt: string }

const maxResults = 12
const excerptLength = 160
const weightOfKind = { task: 2, rule: 1.25, other: 0.5 }

/** Searches the sections of the manual, in memory. A word also finds the words that begin with it, and allows a typo. */
export class HelpSearch {
  readonly #sections: FindableSection[] = []
  readonly #index = new MiniSearch({
    fields: ['heading', 'pageTitle', 'text'],
    tokenize: indexedWordsOf,
    processTerm: termOf,
  })

  add(sections: readonly FindableSection[]): void {
    for (const section of sections) {
      this.#index.add({ ...section, id: this.#sections.length })
      this.#sections.push(section)
    }
  }

  find(typed: string): HelpResult[] {
    const words = typedWordsOf(typed)
    const termCount = new Set(words.flatMap((word) => termOf(word) ?? [])).size
    const matches = this.#index.search(words.join(' '), {
      // A shorter term begins too many words: “dat”, from “dates”, would find “database”.
      prefix: (term) => term.length > 3,
      fuzzy: allowedEditsOf,
      boost: { heading: 4 },
      boostDocument: (id) => weightOfKind[this.#sections[id]?.kind ?? 'other'],
    })

    // The matches come sorted by score, and those of one rank keep that order.
    return matches
      .flatMap((match) => {
        const section = this.#sections[match.id]
        return section ? { section, match, rank: rankOf(section, match.queryTerms, termCount) } : []
      })
      .toSorted((one, other) => one.rank - other.rank)
      .slice(0, maxResults)
      .map(({ section, match }) => resultOf(section, match))
  }
}

/** Two swapped letters count as two edits. */
function allowedEditsOf({ length }: string): number {
  if (length > 7) return 2
  return length > 5 ? 1 : 0
}

const ranks = { taskByHeading: 0, ruleOrPageByHeading: 1, taskByText: 2, rest: 3 }

/** Only a section that has all `termCount` typed terms comes before the rest. */
function rankOf({ kind, heading, pageTitle }: FindableSection, foundTerms: string[], termCount: number): number {
  if (foundTerms.length < termCount || (kind === 'other' && heading !== pageTitle)) return ranks.rest

  const ofHeading = termsOf(heading)
  const isInHeading = foundTerms.every((term) => ofHeading.some((word) => word.startsWith(term)))
  if (isInHeading) return kind === 'task' ? ranks.taskByHeading : ranks.ruleOrPageByHeading

  return kind === 'task' ? ranks.taskByText : ranks.rest
}

function resultOf(section: HelpSection, match: SearchResult): HelpResult {
  const { href, heading, pageTitle } = section

  return { href, heading, pageTitle, excerpt: excerptOf(section, match) }
}

/** Begins at the first sentence with a word that was found, unless the heading has one. */
function excerptOf({ text }: HelpSection, { terms, match }: SearchResult): string {
  const isInHeading = Object.values(match).flat().includes('heading')
  const sentences = text.split(/(?<=[.?·]) /)
  const first = sentences.findIndex((sentence) => termsOf(sentence).some((term) => terms.includes(term)))

  return cutAtWord(sentences.slice(isInHeading ? 0 : Math.max(0, first)).join(' '), excerptLength)
}

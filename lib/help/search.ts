import MiniSearch, { type SearchResult } from 'minisearch'
import { cutAtWord } from '#lib/text/unicode'
import type { HelpSection } from './sections.ts'
import { indexedWordsOf, synonymsOf, termOf, termsOf, typedWordsOf } from './terms.ts'
import { Vocabulary } from './vocabulary.ts'

/** Tasks and rules are on the organizers' pages. The other kinds name who a page is for. */
export type FindableSection = HelpSection & { kind: 'task' | 'rule' | 'operators' | 'developers' }

export type HelpResult = Pick<HelpSection, 'href' | 'heading' | 'pageTitle'> & { excerpt: string }

const maxResults = 12
const minForDevelopers = 3
const excerptLength = 160
const weightOfKind = { task: 3, rule: 1.25, operators: 0.5, developers: 0.5 }

/** Searches the sections of the manual, in memory. */
export class HelpSearch {
  readonly #sections: FindableSection[] = []
  readonly #vocabulary = new Vocabulary()
  readonly #index = new MiniSearch({
    fields: ['heading', 'synonyms', 'pageTitle', 'text'],
    tokenize: indexedWordsOf,
    processTerm: termOf,
  })

  add(sections: readonly FindableSection[]): void {
    for (const section of sections) {
      const synonyms = synonymsOf(section.href)

      this.#index.add({ ...section, synonyms, id: this.#sections.length })
      this.#sections.push(section)
      this.#vocabulary.add(`${section.heading} ${synonyms} ${section.text}`)
    }
  }

  find(typed: string): HelpResult[] {
    const words = typedWordsOf(typed).map((word) => this.#vocabulary.meaningOf(word))
    const termCount = new Set(words.flatMap((word) => termOf(word) ?? [])).size
    const matches = this.#index.search(words.join(' '), {
      boost: { heading: 2 },
      boostDocument: (id) => weightOfKind[this.#sections[id]?.kind ?? 'developers'],
    })

    // The matches come sorted by score, and those of one rank keep that order.
    const ranked = matches
      .flatMap((match) => {
        const section = this.#sections[match.id]
        return section ? { section, match, rank: rankOf(section, match.queryTerms, termCount) } : []
      })
      .toSorted((one, other) => one.rank - other.rank)

    return withDevelopersLast(ranked).map(({ section, match }) => resultOf(section, match))
  }
}

/** Developers' pages follow all other results. They keep a few places, or a common word would crowd them out. */
function withDevelopersLast<Found extends { section: FindableSection }>(ranked: readonly Found[]): Found[] {
  const forDevelopers = ranked.filter(({ section }) => section.kind === 'developers')
  const others = ranked.filter(({ section }) => section.kind !== 'developers').slice(0, maxResults)

  return [...others, ...forDevelopers.slice(0, Math.max(minForDevelopers, maxResults - others.length))]
}

const ranks = { taskByHeading: 0, ruleOrPageByHeading: 1, bySynonym: 2, taskByText: 3, rest: 4 }

/** Only a section that has all `termCount` typed terms comes before the rest. */
function rankOf({ href, kind, heading, pageTitle }: FindableSection, foundTerms: string[], termCount: number): number {
  const isTechnical = kind === 'operators' || kind === 'developers'
  if (foundTerms.length < termCount || (isTechnical && heading !== pageTitle)) return ranks.rest

  const hasAll = (text: string) => new Set(foundTerms).isSubsetOf(new Set(termsOf(text)))
  if (hasAll(heading)) return kind === 'task' ? ranks.taskByHeading : ranks.ruleOrPageByHeading
  if (hasAll(`${heading} ${synonymsOf(href)}`)) return ranks.bySynonym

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

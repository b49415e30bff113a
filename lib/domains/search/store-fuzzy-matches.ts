// This file is the search's fallback if no item has every word. It corrects typos, tries initials and omits words.

import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import type { Query } from './rules-query.ts'
import { acronymTokensOf, type Term, typoCandidates, withAcronymTokens, withTypoCorrections } from './rules-words.ts'
import { forceTrigramIndex, resetPlannerSettings } from './store.ts'
import {
  allOf,
  anyOf,
  asWholeWordTerm,
  type CompiledQuery,
  type CompiledTerm,
  candidatesToScoreSql,
  compileQuery,
  type FoundItems,
  findItemsMatchingAllTerms,
  matchCountSql,
  maxRanked,
  nothingFound,
  readRankedItems,
  type Searcher,
  termScoreSql,
  tsqueryOfTerm,
} from './store-find-and-rank.ts'

/** How many terms of a search are looked up at most, and how many of them are checked for typos. */
const maxTerms = 12
const maxCorrected = 6

/** Partial matching tries leaving out up to this many frequent words, one at a time. Each try is an index lookup. */
const maxDropped = 4

/** Partial matches that score less than this fraction of the best match's score are left out. */
const minScoreShare = 0.5

/** A term, how many items have it (at most `maxRanked`), and whether a typo in it was corrected. */
type CountedTerm = CompiledTerm & { count: number; isGuess: boolean }

/** Counts the items that have each term as a whole word, or else as a prefix. */
async function countItemsPerSearchTerm(
  tx: Tx,
  query: Query,
  who: Searcher,
  terms: readonly CompiledTerm[],
): Promise<CountedTerm[]> {
  // Ignores the query’s filters, since a word that occurs in other kinds or years is not a typo.
  const count = (term: CompiledTerm) => matchCountSql({ ...query, before: null, after: null }, who, tsqueryOfTerm(term))
  const counts = terms.map((term) => Prisma.sql`coalesce(nullif(${count(asWholeWordTerm(term))}, 0), ${count(term)})`)
  const [row] = await tx.$queryRaw<{ counts: number[] }[]>`SELECT ARRAY[${Prisma.join(counts)}] AS "counts"`
  return terms.map((term, at) => ({ ...term, count: row?.counts[at] ?? 0, isGuess: false }))
}

async function filterIndexedWords(tx: Tx, words: readonly string[]): Promise<string[]> {
  if (words.length === 0) return []
  const rows = await tx.$queryRaw<{ word: string }[]>`
    SELECT word FROM unnest(${words}::text[]) word
    WHERE EXISTS (SELECT FROM "SearchItem" s WHERE s."words" @@ quote_literal(word)::tsquery)`
  return rows.map((row) => row.word)
}

/** The indexed words that are one typo away from a word; if there are none, similar words of titles, authors and tags. */
async function findTypoCorrections(tx: Tx, word: string): Promise<string[]> {
  // Words of up to three letters are not corrected, since too many others are similar to them.
  if (word.length < 4) return []
  const near = await filterIndexedWords(tx, typoCandidates(word))
  if (near.length > 0) return near
  const similar = await tx.$queryRaw<{ word: string }[]>`
    SELECT DISTINCT word FROM (SELECT "names" FROM "SearchItem" WHERE "names" %> ${word} LIMIT 50) s, unnest(string_to_array("names", ' ')) word
    WHERE word_similarity(${word}, word) >= 0.5 AND word ~ '^[[:alnum:]]+$'`
  return similar.map((row) => row.word)
}

/** Replaces each term that matches no item with its typo corrections, or lets it match as an acronym. */
async function correctUnmatchedTerms(
  tx: Tx,
  query: Query,
  terms: readonly CountedTerm[],
): Promise<readonly CountedTerm[]> {
  const unknown = terms.filter(({ plain, count }) => count === 0 && (plain?.length ?? 0) > 2).slice(0, maxCorrected)
  if (unknown.length === 0) return terms
  const guesses = new Map<CountedTerm, Term>()
  await forceTrigramIndex(tx)
  for (const term of unknown) {
    const words = await findTypoCorrections(tx, term.plain ?? '')
    const marks = await filterIndexedWords(tx, acronymTokensOf(term))
    if (words.length + marks.length > 0)
      guesses.set(term, withAcronymTokens(words.length > 0 ? withTypoCorrections(term, words) : term, marks))
  }
  await resetPlannerSettings(tx)
  if (guesses.size === 0) return terms
  const asked = await compileQuery(tx, { ...query, terms: terms.map((term) => guesses.get(term) ?? term) })
  return terms.map((term, at) => ({ ...term, ...asked.terms[at], isGuess: guesses.has(term) }))
}

/** Rare words count more. Typo corrections count less, as they may be wrong: “slow” may not mean “show”. */
function searchTermWeightOf({ count, isGuess }: CountedTerm): number {
  return isGuess ? 0.8 : 1 + 0.25 * Math.log(maxRanked / Math.max(count, 1))
}

/**
 * Builds the index queries that find candidates for partial matches. A frequent word matches more items than we can
 * score, so extra queries find the likeliest ones: items with all the frequent words, or with all but one.
 */
function partialMatchQueries(terms: readonly CountedTerm[]): string[] {
  const rare = terms.filter(({ count }) => count < maxRanked).map(tsqueryOfTerm)
  const common = terms.filter(({ count }) => count >= maxRanked).map((term) => tsqueryOfTerm(asWholeWordTerm(term)))
  const allButOne = common.length > 2 ? common.slice(0, maxDropped).map((_, at) => allOf(common.toSpliced(at, 1))) : []
  return [...new Set([anyOf(rare), allOf(common), ...allButOne, anyOf(common)])].filter(Boolean)
}

/**
 * Finds the closest matches for a search. First tries all words with typos corrected, then partial matches, where rare
 * words count most. Ignores quotes, but not filters. Changes planner settings, so it needs its own transaction.
 */
export async function findClosestMatches(
  tx: Tx,
  query: Query,
  exact: CompiledQuery,
  who: Searcher,
  most: number,
): Promise<FoundItems> {
  const all = [...exact.terms, ...exact.phraseTerms].slice(0, maxTerms)
  // For a single word without filters, skip counting its items: the exact search has already found none.
  const isAlone = all.length === 1 && !exact.phrases && !exact.marks && !query.before && !query.after
  const counted = isAlone
    ? all.map((term) => ({ ...term, count: 0, isGuess: false }))
    : await countItemsPerSearchTerm(tx, query, who, all)
  const terms = await correctUnmatchedTerms(tx, query, counted)
  const guesses = terms.filter(({ isGuess }) => isGuess)
  const asked = { ...exact, terms, phrases: '', stems: [...exact.stems, ...guesses.flatMap(({ spelled }) => spelled)] }
  const known = terms.filter(({ count, isGuess }) => count > 0 || isGuess)
  if (known.length === 0) return nothingFound
  if (known.length === terms.length && guesses.length > 0 && !query.isSentence) {
    const found = await findItemsMatchingAllTerms(tx, query, asked, who, [0, most])
    if (found.items.length > 0) return found
  }
  const found = partialMatchQueries(known).map((lookUp) =>
    candidatesToScoreSql(query, who, allOf([lookUp, asked.marks]), maxRanked),
  )
  const ranking = {
    matches: [Prisma.sql`SELECT DISTINCT ON ("kind", "id") * FROM (${Prisma.join(found, ' UNION ALL ')}) s`],
    score: Prisma.join(
      known.map((term) => Prisma.sql`${searchTermWeightOf(term)}::real * ${termScoreSql(term)}`),
      ' + ',
    ),
    optional: terms,
  }
  const { items, ...marked } = await readRankedItems(tx, asked, ranking, [0, most])
  const least = (items[0]?.score ?? 0) * minScoreShare
  return { items: items.filter(({ score }) => score >= least), ...marked }
}

// Not translated in this file: words that are searched for, and never shown.
// Turns typed words into queries for the search index. The SQL function `search_words` builds the index to match.

import { fold, hasRightToLeft, splitWords, unspacedScripts } from '#lib/text/unicode'
import { isCommonWord } from './rules-title-similarity.ts'

/** Metadata tokens of the search index (`marks`), such as `kind:paper`, and the score for having one (`worth`). */
export type Hint = { marks: readonly string[]; worth: number }

/** One search term. An item matches if it has the word in any form, or a metadata token from `hints` (`kind:paper`). */
export type Term = {
  /** The word as it was typed, for telling the user which words a result lacks. */
  typed: string
  /** Queries for `to_tsquery`: `whole` matches the whole word, `start` matches it as a prefix. */
  whole: string
  start: string
  /** A `tsquery` text that finds the word within others: in a compound, or by its pairs of characters in Japanese. */
  within: string
  /** Metadata tokens, such as `kind:paper` for “paper”, that can match instead of the word, best first. */
  hints: readonly Hint[]
  /** Date tokens that raise the score but don't count as a match, such as the month before the one that was typed. */
  near: Hint | null
  /** For highlighting: `spelled` lists the word's spellings; `needle` is text to mark even inside other words. */
  spelled: readonly string[]
  needle: string | null
  /** The normalized word, used to find typo corrections and acronyms. Null if the term gets neither. */
  plain: string | null
  /** The acronym in lower case, such as `ddia`, if the term is also matched against initials. Otherwise null. */
  initials: string | null
}

export const emptyTerm: Term = {
  ...{ typed: '', whole: '', start: '', within: '' },
  ...{ hints: [], near: null, spelled: [], needle: null, plain: null, initials: null },
}

/** Lowercases text and drops accents and punctuation, as the SQL function `search_fold` does for the index. */
export function normalizeSearchText(text: string): string {
  return fold(text.toWellFormed())
    .replaceAll('c++', 'cplusplus ')
    .replaceAll('c#', 'csharp ')
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, ' ')
    .trim()
}

export function wordsOf(text: string): string[] {
  return normalizeSearchText(text).split(' ').filter(Boolean)
}

/** A `tsquery` for any of these words. They must have no quotes or backslashes (see `normalizeSearchText`): nothing is escaped. */
export function anyWordQuery(words: readonly string[]): string {
  return `(${words.map((word) => `'${word}'`).join(' | ')})`
}

const unspacedRun = new RegExp(`${unspacedScripts}+`, 'gu')

/** Splits a text into the runs of scripts that are written without spaces, such as Japanese, and the rest. */
export function separateUnspacedScripts(text: string): { runs: string[]; rest: string } {
  const composed = text.toWellFormed().normalize('NFKC')
  return { runs: composed.match(unspacedRun) ?? [], rest: composed.replace(unspacedRun, ' ') }
}

const particle = /^(?:\p{Script=Hiragana}{1,2}|[的了和是在吗])$/u

/**
 * Splits text in a script without spaces, such as Japanese, into words. Drops grammatical particles, and joins a
 * one-character word to the word before it.
 */
export function splitUnspacedWords(run: string): string[] {
  const words = ['']
  for (const segment of splitWords(run)) {
    if (particle.test(segment)) words.push('')
    else words.push(segment.length === 1 ? `${words.pop()}${segment}` : segment)
  }
  const found = words.filter(Boolean)
  return found.length > 0 ? found : [run]
}

/**
 * Builds the search term for text in a script without spaces, such as Japanese. It matches anywhere in an item, since
 * the index has all pairs of adjacent characters.
 */
export function unspacedTextTerm(run: string): Term {
  const characters = [...run]
  const pairs = characters.slice(1).map((character, at) => `'${characters[at]}${character}'`)
  return { ...emptyTerm, typed: run, needle: run, within: `(${pairs.join(' & ') || `'${run}':*`})` }
}

/** A word of a search. `key` is its normalized form, with `_` for punctuation inside it, as in `vue_js`. */
export type Word = { key: string; typed: string; isName: boolean }

/** Names such as C++ that normalizing would garble, each with the word that SQL's `search_names` indexes instead. */
const names: readonly [RegExp, string][] = [
  [/^c\+\+$/i, 'cplusplus'],
  [/^([a-z])#$/i, '$1sharp'],
  [/^\.net$/i, 'dotnet'],
  [/^(IT|US)$/, '$1caps'],
]

const typedWord =
  /c\+\+|[a-z]#(?![\p{L}\p{N}])|\.net(?![\p{L}\p{N}])|[\p{L}\p{M}\p{N}]+(?:[-./_'’][\p{L}\p{M}\p{N}]+(?![\p{L}\p{N}#+])){0,2}/giu

export function parseSearchWords(text: string): Word[] {
  const plain = text.replace(/\b[a-z]+n['’]t\b|['’](?:s|re|ve|d|ll|m)\b/gi, '')
  return (plain.match(typedWord) ?? []).flatMap((typed) => {
    const name = names.find(([pattern]) => pattern.test(typed))
    const key = name ? typed.replace(...name).toLowerCase() : wordsOf(typed).join('_')
    return key ? [{ key, typed, isName: name !== undefined }] : []
  })
}

const spellings: readonly [RegExp, string][] = [
  [/([a-z][iy])s(?=(?:e[ds]?|ers?|ing|ations?)$)/, '$1z'],
  [/([a-z][iy])z(?=(?:e[ds]?|ers?|ing|ations?)$)/, '$1s'],
  [/^(behavi|col|fav|flav|harb|hon|lab|neighb)our/, '$1or'],
  [/^(behavi|col|fav|flav|harb|hon|lab|neighb)or/, '$1our'],
]

const synonyms = [
  ['kubernetes', 'k8s'],
  ['postgresql', 'postgres'],
  ['database', 'db'],
  ['javascript', 'js'],
  ['typescript', 'ts'],
]

/** Whether a word is long enough to be found within others. The SQL function `search_parts` indexes those. */
export const mayBeWithinWords = (word: string): boolean => word.length >= (hasRightToLeft(word) ? 3 : 4)

/** A word in its American and British spellings, and its usual short or long form. */
function spellingsOf(word: string): string[] {
  const others = spellings.map(([one, other]) => word.replace(one, other))
  const same = word === 'go' ? ['golang'] : (synonyms.find((list) => list.includes(word)) ?? [])
  const withoutArabicArticle = word.replace(/^\u0627\u0644(?=.{3})/, '')
  return [...new Set([word, ...others, ...same, withoutArabicArticle])]
}

/**
 * Builds the search term for a word. It matches by stem and, from three letters on, as a prefix. `vue.js` matches items
 * with both of its parts, or with `vuejs`.
 */
export function searchTermOfWord({ key, typed, isName }: Word): Term {
  const parts = key.split('_')
  const keywords = parts.filter((part) => !isCommonWord(part))
  const joined = parts.join('')
  const either = (form: (word: string) => string) =>
    parts.length > 1
      ? `((${(keywords.length > 0 ? keywords : parts).map(form).join(' & ')}) | ${form(joined)})`
      : form(key)
  const startOf = (word: string) =>
    `(${spellingsOf(word)
      .map((each) => `'${each}'${Math.min(each.length, word.length) > 2 ? ':*' : ''}`)
      .join(' | ')})`
  return {
    ...emptyTerm,
    typed,
    whole: either((word) => anyWordQuery(spellingsOf(word))),
    start: either(startOf),
    within: mayBeWithinWords(joined) ? `'in:${joined}':*` : '',
    spelled: [...parts, joined].flatMap(spellingsOf),
    needle: isName && /\W/.test(typed) ? typed : null,
    plain: isName ? null : joined,
  }
}

/**
 * The index tokens that match a term as an acronym: of a title (`initials:`), then of a phrase (`phrase:`). Empty if
 * the term can't be an acronym.
 */
export function acronymTokensOf({ typed, plain }: Term): string[] {
  // Drops the plural s of “RPCs”.
  const letters = /^[A-Z\d]{3,}s$/.test(typed) ? plain?.slice(0, -1) : plain
  return letters && /^(?!\d+$)[a-z\d]{3,8}$/.test(letters) ? [`initials:${letters}`, `phrase:${letters}`] : []
}

/** Lets a term also match the acronym tokens in `marks`. An acronym match scores 0.6 for a title, otherwise 0.4. */
export function withAcronymTokens(term: Term, marks: readonly string[]): Term {
  const hints = marks.map((mark) => ({ marks: [mark], worth: mark.startsWith('initials:') ? 0.6 : 0.4 }))
  return { ...term, hints: [...term.hints, ...hints], initials: marks[0]?.split(':')[1] ?? null }
}

export function withTypoCorrections(term: Term, words: readonly string[]): Term {
  return { ...term, whole: anyWordQuery(words), start: anyWordQuery(words), spelled: words, plain: null }
}

/** The longest word that is checked for typos. Each letter adds 53 candidates, and real words are rarely longer. */
const maxCorrectedLength = 20

const alphabet = [...'abcdefghijklmnopqrstuvwxyz']

/** All strings one typo away from a word. Empty for up to three letters, as too many real words would be that close. */
export function typoCandidates(word: string): string[] {
  if (word.length < 4 || word.length > maxCorrectedLength) return []
  const letters = [...word]
  const at = (from: number, length: number, others: string) =>
    letters.slice(0, from).join('') + others + letters.slice(from + length).join('')
  const near = [...letters, ''].flatMap((letter, index) => [
    ...alphabet.map((other) => at(index, 0, other)),
    ...(letter ? [at(index, 1, ''), ...alphabet.map((other) => at(index, 1, other))] : []),
    ...(letters[index + 1] ? [at(index, 2, `${letters[index + 1]}${letter}`)] : []),
  ])
  return [...new Set(near)]
}

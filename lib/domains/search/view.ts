import { paths } from '#lib/paths'
import { hasRightToLeft, spacedWord, unspacedScripts } from '#lib/text/unicode'
import type { ItemKind } from './rules-searchable-kinds.ts'
import { mayBeWithinWords, normalizeSearchText } from './rules-words.ts'
import type { Excerpt, SearchResult } from './schema.ts'

/** A row of the index, with the event that a topic or notes belong to. */
export type FoundItem = {
  kind: ItemKind | 'about'
  id: string
  label: string | null
  address: string | null
  title: string
  body: string
  date: string | null
  mentioned: string[]
  public: boolean
  eventSlug: string | null
  eventTitle: string | null
  eventIsPublic: boolean | null
  /** For an event: whether its address leads to its notes. */
  leadsToNotes: boolean
  /** Whether the excerpt is the beginning of the text, wherever its first match is. */
  showsBeginning: boolean
  score: number
  /** The search words that this item lacks, if it is a partial match. */
  missing: string[]
}

/** The length of an excerpt, and how much of it comes before the first match, in characters. */
const excerptLength = 200
const charsBeforeMatch = 60

/** Where the searched words are in a text, in order. */
export type Matcher = (text: string) => { index: number; length: number }[]

/**
 * If the results have both an event's notes and a topic from them, keeps only the topic, at the better of the two
 * positions. With `wantsNotes`, keeps the notes instead.
 */
export function withoutDuplicateNotes(items: readonly FoundItem[], wantsNotes: boolean): FoundItem[] {
  const [stays, goes] = wantsNotes ? ['notes', 'topic'] : ['topic', 'notes']
  // A topic without a slug (`address`) comes from a board, not from the notes, so it is no duplicate of the notes.
  const isOfNotes = ({ kind, address }: FoundItem) => kind === 'notes' || (kind === 'topic' && address !== null)
  const replacementOf = (item: FoundItem) =>
    item.kind === goes && isOfNotes(item)
      ? items.find((other) => other.kind === stays && isOfNotes(other) && other.eventSlug === item.eventSlug)
      : undefined
  return [...new Set(items.map((item) => replacementOf(item) ?? item))]
}

/** If the results have both an event's notes and the event, which leads to them, keeps the notes at the better position. */
export function withoutDuplicateMeetings(items: readonly FoundItem[]): FoundItem[] {
  const notesOf = ({ eventSlug }: FoundItem) => items.find((one) => one.kind === 'notes' && one.eventSlug === eventSlug)
  return [...new Set(items.map((item) => (item.leadsToNotes ? (notesOf(item) ?? item) : item)))]
}

export function toSearchResult(item: FoundItem, forOrganizer: boolean, matchesIn: Matcher): SearchResult {
  const { kind, id, title, eventTitle, label, mentioned, missing, body } = item
  const excerptAt = item.showsBeginning ? 0 : (matchesIn(body)[0]?.index ?? 0)

  return {
    kind: kind === 'about' ? 'page' : kind,
    id,
    title: kind === 'notes' ? (eventTitle ?? '') : title,
    href: searchResultHrefOf(item, forOrganizer),
    label: kind === 'event' && label !== 'cancelled' ? null : label,
    event: kind === 'topic' ? eventTitle : null,
    date: item.date,
    mentioned,
    draft: !item.public || (kind !== 'event' && item.eventIsPublic === false),
    excerpt: markMatches(excerptAround(body, excerptAt), matchesIn),
    missing,
  }
}

function searchResultHrefOf(
  { kind, id, label, title, address, eventSlug, leadsToNotes }: FoundItem,
  forOrganizer: boolean,
): string | null {
  const event = eventSlug ?? ''
  switch (kind) {
    case 'event':
      return leadsToNotes ? paths.notes(event) : paths.event(event)
    case 'topic':
      if (address === null) return paths.boardTopic(event, id)
      // Right after an upgrade, a notes topic's slug (`address`) is still empty, so link to the notes instead.
      return address ? paths.topic(event, address) : paths.notes(event)
    case 'notes':
      return paths.notes(event)
    case 'page':
      return paths.entry(address ?? '')
    case 'resource':
      return paths.resource(address ?? '')
    case 'about':
      return label === 'tag' ? paths.tag(title) : address
    case 'person':
      return forOrganizer ? paths.organizePerson(id) : null
  }
}

function excerptAround(text: string, first: number): string {
  const space = text.indexOf(' ', first - charsBeforeMatch)
  const start = first <= charsBeforeMatch ? 0 : space >= 0 && space < first ? space + 1 : first
  const end = start + excerptLength
  const part = end >= text.length ? text.slice(start) : text.slice(start, end).replace(/\s\S{0,40}$/, '')
  return `${start > 0 ? '… ' : ''}${part.toWellFormed()}${start + part.length < text.length ? ' …' : ''}`
}

export function markMatches(text: string, matchesIn: Matcher): Excerpt {
  const parts: Excerpt = []
  let at = 0
  for (const { index, length } of matchesIn(text)) {
    if (index > at) parts.push({ text: text.slice(at, index), match: false })
    at = index + length
    parts.push({ text: text.slice(index, at), match: true })
  }
  return at < text.length ? [...parts, { text: text.slice(at), match: false }] : parts
}

/** How the words with a stem begin. A final i is dropped, because they may have a y there: "queri" is the stem of "query". */
export const wordStartOf = (stem: string): string => (stem.length > 3 ? stem.replace(/i$/, '') : stem)

/**
 * Returns a function that finds a search's words in a text, for highlighting.
 * @param stems - the searched words as the English dictionary stems them: "consist" for "consistency"
 * @param needles - text that matches wherever it occurs, such as F# or words of Japanese
 * @param initials - acronyms in lower case, which match consecutive words with those first letters
 */
export function createHighlightMatcher(
  stems: readonly string[],
  needles: readonly string[] = [],
  initials: readonly string[] = [],
): Matcher {
  const starts = stems.map(wordStartOf)
  const isMatch = (folded: string) =>
    starts.some((start) => (start.length > 2 ? folded.startsWith(start) : folded === start))
  const isWithin = (folded: string) =>
    (folded.length >= 9 || hasRightToLeft(folded)) &&
    starts.some((start) => mayBeWithinWords(start) && folded.includes(start))
  // Folding is the costly part, and the results of one search share most of their words.
  const verdicts = new Map<string, boolean>()
  const isSearched = (word: string) => {
    if (!verdicts.has(word)) {
      const folded = normalizeSearchText(word)
      verdicts.set(word, isMatch(folded) || isWithin(folded))
    }
    return verdicts.get(word)
  }
  const phrases = initials.map((letters) => [...letters].map((letter) => `${letter}\\p{L}*`).join('[ -]'))
  const literal = [...needles.map((needle) => needle.replace(/[.+]/g, '\\$&')), ...phrases].join('|') || '(?!)'
  // Each character of a script without spaces is its own piece, so that a match can begin at any of them.
  const pieces = new RegExp(`(${literal})|${unspacedScripts}|${spacedWord}`, 'giu')
  return (text) =>
    [...text.matchAll(pieces)]
      .filter(([piece, needle]) => needle !== undefined || isSearched(piece))
      .map(({ 0: piece, index }) => ({ index, length: piece.length }))
}

// Not translated in this file: words that are searched for, and never shown.
// Similarity of titles. The database uses pg_trgm (lib/domains/search/store.ts); this is the same measure for a few hundred
// titles in memory.

/** English stop words. Titles in other languages are compared with all their words. */
export const commonWords: readonly string[] =
  `a about all an and any are as at be been by can could did do does for from get go had has have how i if in into is it its
   let lets like me my need of on or our out should so some talk than that the their them then there these they this to up us
   use want was we were what when where which who why will with would you your`.split(/\s+/)
const stopWords = new Set(commonWords)

/** Whether a lower-case word is too common to tell texts apart. */
export function isCommonWord(word: string): boolean {
  return stopWords.has(word)
}

/** The most characters of a text for which similar titles are looked up. Longer than any title, to allow pasting. */
export const maxSimilarityInputLength = 300

/** The search terms in a typed text: lower-case words without stop words. Null if fewer than three letters remain. */
export function similarityKeywordsOf(typed: string): string | null {
  const words = wordsIn(typed).filter((word) => !stopWords.has(word))
  const text = words.join(' ')
  return (text.match(/[\p{L}\p{N}]/gu) ?? []).length < 3 ? null : text
}

/** The lower-case words of a title, without punctuation. Combining marks stay with their letters. */
function wordsIn(text: string): string[] {
  const plain = text.normalize('NFC').replace(/['’]s?\b/g, '')
  return plain.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
}

/** Trigrams as pg_trgm builds them: each word padded with two spaces before and one after. */
function trigramsOf(words: readonly string[]): Set<string> {
  const all = words.flatMap((word) => {
    const letters = [...`  ${word} `]
    return letters.slice(2).map((letter, at) => `${letters[at]}${letters[at + 1]}${letter}`)
  })
  return new Set(all)
}

const similarityOf = (same: number, one: number, other: number): number => same / (one + other - same || 1)

/** The trigram similarity from which two titles count as one topic. "Event sourcing" and "Event flows" score less. */
const minSameTopicSimilarity = 0.6

export function isSameTopic(one: string, other: string): boolean {
  const [a, b] = [trigramsOf(significantTitleWordsOf(one)), trigramsOf(significantTitleWordsOf(other))]
  return similarityOf([...a].filter((trigram) => b.has(trigram)).length, a.size, b.size) >= minSameTopicSimilarity
}

/** The words of a title without stop words; all words if nothing else remains ("Who are we?"). */
function significantTitleWordsOf(title: string): string[] {
  const words = wordsIn(title)
  const long = words.filter((word) => !stopWords.has(word))
  return long.length > 0 ? long : words
}

/** The title of a discussed topic, and the id of its event. Lists of these are sorted latest event first. */
export type DiscussedTitle = { title: string; meetingId: string; isImported?: boolean }

type Group = { title: string; trigrams: ReadonlySet<string>; meetings: Set<string> }

/**
 * Topics that a community discusses repeatedly, in at least two events, each under its latest title. Sorted by number
 * of events, then by date. Titles are indexed by trigram, so that several hundred take almost no time.
 */
export function findRecurringTopics(discussed: readonly DiscussedTitle[], most: number): string[] {
  const groups: Group[] = []
  const groupsByTrigram = new Map<string, number[]>()
  for (const { title, meetingId } of discussed) {
    const trigrams = trigramsOf(significantTitleWordsOf(title))
    if (trigrams.size === 0) continue
    const same = new Map<number, number>()
    for (const trigram of trigrams)
      for (const at of groupsByTrigram.get(trigram) ?? []) same.set(at, (same.get(at) ?? 0) + 1)
    const [best] = [...same]
      .map(([at, count]) => ({ at, share: similarityOf(count, trigrams.size, groups[at]?.trigrams.size ?? 0) }))
      .filter((found) => found.share >= minSameTopicSimilarity)
      .toSorted((a, b) => b.share - a.share || a.at - b.at)
    if (best) groups[best.at]?.meetings.add(meetingId)
    else {
      for (const trigram of trigrams)
        groupsByTrigram.set(trigram, [...(groupsByTrigram.get(trigram) ?? []), groups.length])
      groups.push({ title, trigrams, meetings: new Set([meetingId]) })
    }
  }
  // Imported minutes repeat headings such as "Questions" or "Any other business", which no one proposed.
  const notImported = new Set(discussed.flatMap(({ meetingId, isImported }) => (isImported ? [] : meetingId)))
  return groups
    .filter(({ meetings }) => meetings.size > 1 && [...meetings].some((id) => notImported.has(id)))
    .toSorted((a, b) => b.meetings.size - a.meetings.size)
    .slice(0, most)
    .map(({ title }) => title)
}

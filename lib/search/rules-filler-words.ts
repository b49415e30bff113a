// Filler words, which people type around what they are looking for: “that paper somebody mentioned”.

import { indexKindValuesOf, itemKinds, kinds } from './rules-searchable-kinds.ts'
import { isCommonWord } from './rules-title-similarity.ts'

const fillers = new Set(
  `again ago am anybody anyone anything because before after being between but during find forget forgot guess he her here
   him his i just maybe many mention mentioned much not perhaps please probably really recall recommended remember said she
   somebody someone something sometime somewhere stuff such talked talking thing things think those too versus very vs went
   whose discuss discussed discussing got regarding off used using`.split(/\s+/),
)

const speaker = '(?:somebody|someone|we|they|he|she|i|you|people|who|guy|person)'

/** Filler phrases such as “someone shared”. Outside these phrases the words are searched for, as in “shared cache”. */
const phrases = new RegExp(
  `(?<=^| )(?:${[
    `${speaker} (?:had |has |have |once )?(?:shared|linked|posted|showed|suggested|quoted|brought|saw|read|watched|heard|spoke|covered|say|talk|go)`,
    '(?:looking|searching|look) for',
    '(?:came|come|comes) up',
    '(?:that|the|this|some|a) (?:one|guy|link)(?= (?:about|on|with|where|who|that|from|to|somebody|someone|we)\\b)',
    '(?:name|title) of',
    '(?:was|is|it|something) called',
    'show me',
    'to talk',
    'a while (?:ago|back)',
    // Matches “go” as a verb, as in “go wrong”. Otherwise it is the programming language, as in “from go to rust”.
    'go(?= (?:wrong|back|down|away|through|up)\\b)',
    '(?<=(?:^| )(?:it|things|should|can|could|will|would|do|does|did|not|let|lets|how to|where to) )go',
  ].join('|')})(?= |$)`,
  'g',
)

/** Stop words that are still searched for: Go is a programming language, and a talk is a kind of resource. */
const searchableStopWords = new Set(['go', 'talk'])

/** The keywords of a text normalized by `normalizeSearchText`: its words without filler and stop words. */
export function withoutFillerWords(text: string): string[] {
  const words = text.replace(phrases, '').split(' ')
  return words.filter(
    (word) => word !== '' && !fillers.has(word) && (searchableStopWords.has(word) || !isCommonWord(word)),
  )
}

/** Search words that name a kind of resource, with the kinds that each can mean. People mix up talks and videos. */
const kindWords: readonly (readonly [words: string, kinds: readonly string[]])[] = [
  ['paper whitepaper', ['paper']],
  ['book textbook', ['book']],
  ['talk presentation keynote video youtube recording', ['talk', 'video']],
  ['article blog post blogpost essay tutorial writeup', ['article']],
  ['tool library libraries framework repo', ['tool']],
  ['course class classes lecture', ['course']],
  ['site website', ['site']],
  ['list', ['list']],
  ['interview podcast', ['interview']],
  ['problem', ['problem']],
  ['thread', ['discussion']],
  ['discussion conversation', ['topic', 'discussion']],
]

const kindsByWord = new Map([
  ...kindWords.flatMap(([words, named]) => words.split(' ').map((word) => [word, named] as const)),
  ...itemKinds.flatMap((kind) => kinds()[kind].words.map((word) => [word, indexKindValuesOf(kind)] as const)),
])

/** The kinds of items that a lowercase search word such as “paper” or “papers” refers to. */
export function kindsForWord(word: string): readonly string[] {
  return kindsByWord.get(word) ?? kindsByWord.get(word.replace(/s$/, '')) ?? []
}

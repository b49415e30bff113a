// Not translated in this file: words that are searched for, and never shown.
// Filler words, which people type around what they are looking for: “that paper somebody mentioned”.

import { type Language, perLanguage } from '#lib/language'
import { indexKindValuesOf, itemKinds, kinds } from './rules-searchable-kinds.ts'
import { isCommonWord } from './rules-title-similarity.ts'
import { parseSearchWords } from './rules-words.ts'

const fillers = new Set(
  `again ago am anybody anyone anything because before after being between but during find forget forgot guess he her here
   him his i just maybe many mention mentioned much not perhaps please probably really recall recommended remember said she
   somebody someone something sometime somewhere stuff such talked talking thing things think those too versus very vs went
   whose discuss discussed discussing got regarding off used using`.split(/\s+/),
)

/** Filler and stop words that count only on a site in their language, since “hat” and “son” mean something in English. */
const fillersByLanguage: Partial<Record<Language, string>> = {
  'de-DE': `aber als auch auf aus bei besprochen bitte das dass dem den der des die diese diesem diesen dieser dieses du ein
    eine einem einen einer empfohlen er erwähnt es etwas für geht geredet gesagt gesprochen gibt ging habe haben hat
    hatte hatten ich ihr im irgendwas ist jemand kann letzte letzten letztes mal man mir mit nach nicht noch oder sich
    sie sind über um und uns unser unsere vielleicht vom von vor wann war waren warum welche wer wie wir wo wurde zu
    zum zur`,
  'es-ES': `acerca al algo alguien algún alguna aquel aquella busco como con cosa cual cuando de del dijo donde el ella en
    entre era es esa ese eso esta este esto fue ha hablamos habló hay la las le lo los mencionó mi nos nuestra nuestro
    o para pasado pero por que quien quizás recomendó se son sobre su sus un una unas unos y yo`,
  'fr-FR': `au aux avait avec avons ce ces c’est cet c’était cette cherche chose comment dans de dernier des discuté dit
    dont du d’un d’une elle en est et était été il ils je j’ai la le les mais mentionné mon ne nos notre nous ont ou
    par parlé pas peut-être pour pourquoi quand que quel quelle quelque quelqu’un qui quoi recommandé se sont sur truc
    un une vous y`,
  'pt-BR': `algo alguém algum alguma ao aos aquela aquele coisa com como da das de disse dos e ela ele em entre era essa
    esse esta este eu falamos falou foi isso mas mencionou meu na não nas no nos nossa nosso o onde os ou para passado
    pela pelo por procuro qual quando que quem recomendou se sobre talvez tem um uma`,
}
const localFillers = perLanguage(
  (language) => new Set(parseSearchWords(fillersByLanguage[language] ?? '').map(({ key }) => key)),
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
    (word) =>
      word !== '' &&
      !fillers.has(word) &&
      !localFillers().has(word) &&
      (searchableStopWords.has(word) || !isCommonWord(word)),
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
  ...itemKinds.flatMap((kind) => kinds[kind].words.map((word) => [word, indexKindValuesOf(kind)] as const)),
])

/** The kinds of items that a lowercase search word such as “paper” or “papers” refers to. */
export function kindsForWord(word: string): readonly string[] {
  return kindsByWord.get(word) ?? kindsByWord.get(word.replace(/s$/, '')) ?? []
}

const setOf = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/))

/** Name particles and titles, which don't identify a person. */
const nameParticles = setOf('and da de del der di do dr el jr la le mr mrs ms of sr the van von')

/**
 * English words that can also be names, and are flagged only where they are used as a name. A word that this list lacks
 * is flagged everywhere, which causes false alarms.
 */
const commonWords = setOf(`
  ace admin alpha amber an angel anonymous apple april archer art ash august autumn baker ball banks bar barber bay bear bell
  berry best bill bird bishop black blue bond book booth branch bridge bridges brook brooks brown buck bud buddy bush butler
  can carpenter case cash chance chase cherry chip christian chuck church clay cliff cloud coffee cook crystal
  curry dale dash data dawn day dean deep dev don dot drew duke earl east eve faith fan field fields fisher flint ford forest fox
  frank free friend frost gates gay gene glass go gold good grace grant gray green grey guest guy hall hand hardy harmony hash
  hazel he head heath her hill holly hope host house hung hunt hunter in iris ivy jack jade job jobs joy june
  just key king kit knight lake lamb lance lane law light lily link little lock long love low ma major man march mark marks
  mason master mat max may me meadow member miles min mock moderator moon more my new newt nick no noble norm north not oak olive
  on organizer page park parks pat patience pearl penny ping piper pool pop porter post power powers price prince rain ram
  ran ray read reed rice rich river rob robin rock rod roman root rose ruby rush rust rusty sage said sandy scout sharp shell short
  sky small smart snow so song soon spring star sterling still stone storm strong sue summer sun sunny swift tab tan tea team test
  to user van victor violet wade walker wall ward warren waters way weaver web weeks wells west white will win winter wise wolf
  won wood woods woo you young`)

/** Writing systems that don't put spaces around a name. */
const unspacedScripts = '\\p{Script=Han}\\p{Script=Hiragana}\\p{Script=Katakana}\\p{Script=Hangul}\\p{Script=Thai}'
const spacedWord = new RegExp(`(?:(?![${unspacedScripts}])[\\p{L}\\p{M}])+`, 'gu')
const unspacedWord = new RegExp(`[${unspacedScripts}ー]{2,}`, 'gu')

/** Letters that Unicode does not split into a plain letter and an accent. */
const asciiLetters: Record<string, string> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ı: 'i',
}

function foldCaseAndAccents(word: string): string {
  const bare = word.normalize('NFKD').toLowerCase().replace(/\p{M}/gu, '')
  return bare.replace(/[^a-z]/g, (letter) => asciiLetters[letter] ?? letter)
}

export type TextRange = { from: number; to: number }

/**
 * Finds where any word of `names` occurs in the text, in order, ignoring accents and case. A common word such as "Will"
 * counts only where it is used as a name.
 */
export function findNameRanges(text: string, names: readonly string[]): TextRange[] {
  // Also match names without punctuation or spaces, to find O'Brien in "OBrien" and Mary-Jane in "maryjane".
  const spellings = names.flatMap((name) => [name, name.replace(/[-'’]/g, ''), name.replace(/[\s'’-]/g, '')])
  const words = spellings.flatMap((name) => name.match(spacedWord) ?? []).map(foldCaseAndAccents)
  const wanted = new Set(words.filter((word) => word.length > 1 && !nameParticles.has(word)))
  const places: TextRange[] = []
  for (const { 0: word, index: from } of text.matchAll(spacedWord)) {
    const [key, to] = [foldCaseAndAccents(word), from + word.length]
    if (!wanted.has(key)) continue
    if (!commonWords.has(key) || isUsedAsName(word, text.slice(Math.max(0, from - 20), from), text.slice(to, to + 20)))
      places.push({ from, to })
  }
  for (const word of new Set(names.flatMap((name) => name.normalize('NFC').match(unspacedWord) ?? [])))
    for (const { index: from } of text.matchAll(new RegExp(word, 'g'))) places.push({ from, to: from + word.length })
  return places.sort((one, other) => one.from - other.from)
}

const attributionAfterName =
  /^(?:['’]s\b| (?:said|says|asked|asks|thinks|thought|told|mentioned|suggested|agreed|disagreed)\b)/
const startsSentence = /(?:^|[\n.!?:#>*\]-])[\s*_"“(]{0,5}$/
const subjectAfterVerb = /^ (?:i|we|you|they|he|she|it|this|that|these|those|there|the|an?|my|our|your|their|anyone)\b/i

/** True for "Will agreed" and "@will", false for "it will scale" and "Will this scale?". */
function isUsedAsName(word: string, before: string, after: string): boolean {
  if (before.endsWith('@') || attributionAfterName.test(after)) return true
  return word !== word.toLowerCase() && !(startsSentence.test(before) && subjectAfterVerb.test(after))
}

/** The parts of these names that occur in a text, spelled as in the text. */
export function namesIn(text: string, names: readonly string[]): string[] {
  return [...new Set(findNameRanges(text, names).map(({ from, to }) => text.slice(from, to).normalize('NFC')))]
}

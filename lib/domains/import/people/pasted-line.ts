import { nameAndWordsOf } from './pasted-person.ts'
import { type Piece, piecesOf } from './pasted-pieces.ts'
import { labelOf, mailLabel, withoutListMark } from './rules-pasted-lines.ts'
import { joinWords, maySayNo, statusInWords, withoutBrackets, wordsIn } from './rules-words.ts'

/** Text that is neither a person nor beside one is given as `address`, to be reported as invalid. */
export type PastedPerson = {
  name: string
  address: string
  /** The words beside the address that are not the name. */
  words: string
  label: string
  /** How many line breaks come before the address. */
  linesBefore: number
  /** Whether `words` have a status in a place where earlier releases read one. */
  hasReleasedStatus: boolean
}

/** Reads the people in a line, which may be wrapped. */
export function parsePastedLine(line: string): PastedPerson[] {
  const text = withoutListMark(line.replace(/mailto:/gi, '').replace(/[“”]/g, '"'))
  const pieces = piecesOf(text)
  const isAlone = pieces.length === 1
  const hasOneAddress = text.indexOf('@') === text.lastIndexOf('@')

  let linesBefore = 0
  const people = withLabels(pieces).map((piece, at): PastedPerson => {
    const { before, address, after, label } = piece
    const place = { label, linesBefore: linesBefore + lineBreaksIn(before) }
    linesBefore += lineBreaksIn(before + address + after)
    if (!address) return { ...place, name: '', address: before.trim(), words: '', hasReleasedStatus: false }

    const { name, words } = nameAndWordsOf(piece, isAlone)
    const marks = hasOneAddress ? marksOfOnlyPerson(piece, name) : marksInList(piece, name, at === pieces.length - 1)
    const hasReleasedStatus = words !== '' && marks.some(isStatus)
    return { ...place, name, address: withoutBrackets(address), words, hasReleasedStatus }
  })
  return people.map((person, at) => withSharedWords(person, at, people, pieces))
}

function marksOfOnlyPerson({ before, after }: Piece, name: string): string[] {
  return [name ? labelOf(before) : before, /\(([^()]*)\)/.exec(before)?.[1] ?? '', after]
}

function marksInList({ before, address, after }: Piece, name: string, isLast: boolean): string[] {
  const isRead = (isLast && address.startsWith('<')) || (!name && !before.includes('@'))
  return isRead && after.trimStart().startsWith('(') ? [after] : []
}

const lineBreaksIn = (text: string) => text.split('\n').length - 1
const isStatus = (text: string) => statusInWords(text) !== undefined

// Not translated: "and" and "or" in several languages.
const and = /^\s*(?:and|und|et|y|e|&)\s/
const or = /^\s*(?:or|oder|ou|o)\s/

/** Takes labels and joining words off the names. A label holds until the next, and `Name: address` stays a name. */
function withLabels(pieces: readonly Piece[]): (Piece & { label: string })[] {
  let label = ''
  return pieces.map((piece, at) => {
    const before = at === 0 ? piece.before : piece.before.replace(and, keepLineBreaks).replace(or, keepLineBreaks)
    const own = labelOf(before)
    const next = pieces[at + 1]
    const isOfSeveral = next !== undefined && (!labelOf(next.before) || /\p{L}/u.test(before.slice(own.length)))
    const isMail = mailLabel.test(next ? before : before + piece.address)
    if (!own || !(isMail || isOfSeveral || (pieces.length > 1 && isStatus(own)))) return { ...piece, before, label }

    label = isMail ? '' : wordsIn(own)
    return { ...piece, before: keepLineBreaks(own) + before.slice(own.length), label }
  })
}

const keepLineBreaks = (text: string) => '\n'.repeat(lineBreaksIn(text))

/** The words of a neighbor count too if that may be a second address, or if a no stands between the two. */
function withSharedWords(person: PastedPerson, at: number, people: PastedPerson[], pieces: Piece[]): PastedPerson {
  const isUnseparated = (first: number) => {
    const between = pieces[first + 1]?.before
    if (between === undefined || and.test(between) || labelOf(between)) return false

    const isPlainPair = pieces.length === 2 && !/[<()]/.test(`${pieces[0]?.before.at(-1)}${pieces[0]?.address}`)
    return !pieces[first]?.separator || (isPlainPair && !between.trim())
  }
  const hasSecondAddress = (first: number) => people[first]?.name && !people[first + 1]?.name && isUnseparated(first)
  const isNoBetween = isUnseparated(at) && maySayNo(pieces[at + 1]?.before ?? '')

  const neighbors = [
    hasSecondAddress(at - 1) && people[at - 1],
    (hasSecondAddress(at) || isNoBetween) && people[at + 1],
  ]
  const shared = neighbors.flatMap((one) => (one && maySayNo(one.words) ? one.words : []))
  return shared.length > 0 ? { ...person, words: joinWords([person.words, ...shared]) } : person
}

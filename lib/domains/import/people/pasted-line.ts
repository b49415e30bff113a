import { nameAndWordsOf } from './pasted-person.ts'
import { type Piece, piecesOf } from './pasted-pieces.ts'
import { textsThatCountForPrograms } from './pasted-status-for-programs.ts'
import { labelOf, mailLabel, withoutListMark } from './rules-pasted-lines.ts'
import { maySayNo, statusInWords } from './rules-status-in-words.ts'
import { joinWords, trimPunctuation, withoutBrackets } from './rules-words.ts'

/** Text that is neither a person nor beside one is given as `address`, to be reported as invalid. */
export type PastedPerson = {
  name: string
  address: string
  /** The words beside the address that are not the name. */
  words: string
  label: string
  /** How many line breaks come before the address. */
  linesBefore: number
  /** Whether `words` have a status that counts in the API and the command too, even if it isn't a no. */
  statusCountsForPrograms: boolean
}

/** Reads the people in a line, which may be wrapped. */
export function parsePastedLine(line: string): PastedPerson[] {
  const text = withoutListMark(
    line
      .replace(/mailto:/gi, '')
      .replace(/[“”]/g, '"')
      .replaceAll('[ ]', '☐'),
  )
  const pieces = piecesOf(text)
  const isAlone = pieces.length === 1
  const hasOneAddress = text.indexOf('@') === text.lastIndexOf('@')

  let linesBefore = 0
  const people = withLabels(pieces).map((piece, at): PastedPerson => {
    const { before, address, after, label } = piece
    const place = { label, linesBefore: linesBefore + lineBreaksIn(before) }
    linesBefore += lineBreaksIn(before + address + after)
    if (!address) return { ...place, name: '', address: before.trim(), words: '', statusCountsForPrograms: false }

    const { name, words } = nameAndWordsOf(piece, isAlone)
    const inLine = { hasName: name !== '', hasOneAddress, isLast: at === pieces.length - 1 }
    const statusCountsForPrograms = words !== '' && textsThatCountForPrograms(piece, inLine).some(isStatus)
    return { ...place, name, address: withoutBrackets(address), words, statusCountsForPrograms }
  })
  return people.map((person, at) => withSharedWords(person, at, people, pieces))
}

const lineBreaksIn = (text: string) => text.split('\n').length - 1
const isStatus = (text: string) => statusInWords(text) !== undefined

// Not translated: "and" and "or" in several languages.
const leadingAnd = /^\s*(?:and|und|et|y|e|&)\s/
const leadingOr = /^\s*(?:or|oder|ou|o)\s/

/** Takes labels and joining words off the names. A label holds until the next, and `Name: address` stays a name. */
function withLabels(pieces: readonly Piece[]): (Piece & { label: string })[] {
  let label = ''
  return pieces.map((piece, at) => {
    const before =
      at === 0 ? piece.before : piece.before.replace(leadingAnd, keepLineBreaks).replace(leadingOr, keepLineBreaks)
    const own = labelOf(before)
    const next = pieces[at + 1]
    const isOfSeveral = next !== undefined && (!labelOf(next.before) || /\p{L}/u.test(before.slice(own.length)))
    const isMail = mailLabel.test(next ? before : before + piece.address)
    if (!own || !(isMail || isOfSeveral || (pieces.length > 1 && isStatus(own)))) return { ...piece, before, label }

    label = isMail ? '' : trimPunctuation(own)
    return { ...piece, before: keepLineBreaks(own) + before.slice(own.length), label }
  })
}

const keepLineBreaks = (text: string) => '\n'.repeat(lineBreaksIn(text))

/**
 * A no beside one address also counts for its neighbor if both may be one person's, as in
 * `Ana - a@example.org or b@example.org - unsubscribed`, or if it stands between the two.
 */
function withSharedWords(person: PastedPerson, at: number, people: PastedPerson[], pieces: Piece[]): PastedPerson {
  const mayBeOnePerson = (first: number) =>
    Boolean(people[first]?.name) && !people[first + 1]?.name && isCloseToNext(pieces, first)
  const isNoBetween = isCloseToNext(pieces, at) && maySayNo(pieces[at + 1]?.before ?? '')

  const ofPrevious = mayBeOnePerson(at - 1) ? people[at - 1]?.words : ''
  const ofNext = mayBeOnePerson(at) || isNoBetween ? people[at + 1]?.words : ''
  const shared = [ofPrevious ?? '', ofNext ?? ''].filter(maySayNo)
  return shared.length > 0 ? { ...person, words: joinWords([person.words, ...shared]) } : person
}

/** Whether no comma, “and” or label separates two addresses. A comma doesn't separate the only two of a line, if bare. */
function isCloseToNext(pieces: readonly Piece[], at: number): boolean {
  const [piece, next] = [pieces[at], pieces[at + 1]]
  if (!piece || !next || leadingAnd.test(next.before) || labelOf(next.before)) return false
  if (!piece.separator) return true

  const isInBrackets = /[<()]/.test(piece.before.slice(-1) + piece.address)
  return pieces.length === 2 && !isInBrackets && !next.before.trim()
}

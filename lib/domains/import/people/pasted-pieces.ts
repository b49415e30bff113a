import { mayBeAddress } from '#domains/import/rules-addresses'
import type { WrittenPerson } from './pasted-person.ts'
import { labelOf, mailLabel } from './rules-pasted-lines.ts'
import { statusInWords } from './rules-status-in-words.ts'
import { comparableAddress, isWrittenLikeName, word } from './rules-words.ts'

/** The text up to `separator`, which is empty if only spaces or words come before the next address. */
export type Piece = WrittenPerson & { separator: string }

/** Cuts a line into one piece for each person. A piece without an address has its text in `before`. */
export function piecesOf(text: string): Piece[] {
  // `ana lima@example.org` is one mistyped address, not a name and an address.
  const isMistyped = !mayBeAddress(text) || /^[a-z\d._-]+ [^\s<([]+$/.test(text.trim())
  return isMistyped
    ? [{ before: text, address: '', after: '', separator: '' }]
    : groupPieces(splitLine(text), mailLabel.test(text))
}

/** Splits at commas and semicolons, and before each further address. Brackets after an address are never split. */
function splitLine(text: string): Piece[] {
  const tokens = new RegExp(`"[^"]*"\\s?(?=<)|\\([^()]*\\)|[,;]|${word.source}`, 'g')
  const pieces: Piece[] = []
  let start = 0
  let found: { index: number; address: string; end: number } | null = null
  const endPiece = (end: number, separator: string) => {
    const { index = end, address = '' } = found ?? {}
    pieces.push({
      before: text.slice(start, index),
      address,
      after: text.slice(index + address.length, end),
      separator,
    })
    start = end + separator.length
    found = null
  }

  for (let match = tokens.exec(text); match; match = tokens.exec(text)) {
    const { 0: token, index } = match
    if (token === ',' || token === ';') endPiece(index, token)
    else if (token.startsWith('(')) {
      if (!found && token.includes('@')) tokens.lastIndex = index + 1
      else if (found && index - found.end <= 2) found.end = tokens.lastIndex
    } else if (isAddressAt(text, match) && comparableAddress(token) !== comparableAddress(found?.address ?? '')) {
      if (found) endPiece(found.end, '')
      found = { index, address: token, end: tokens.lastIndex }
    }
  }
  endPiece(text.length, ';')
  return pieces
}

/** What stands right before an address in angle brackets is its name, even if that has an @. */
function isAddressAt(text: string, { 0: token, index }: RegExpExecArray): boolean {
  if (token.startsWith('<')) return token.includes('@')

  const end = index + token.length
  return mayBeAddress(token) && !/^\s?<\s?[^\s<>@,;]*@/.test(text.slice(end, end + 100))
}

const isMistypedAddress = ({ before, address }: Piece) =>
  !address && /^\s*[\w.-]+\.[a-z]{2,}\s*$|<[^<>@]+>/.test(before.slice(0, 300))

/** Gives each piece without an address to the person before or after it, unless it stands for someone else. */
function groupPieces(pieces: readonly Piece[], isToLine: boolean): Piece[] {
  const last = pieces.findLastIndex(({ address }) => address)
  const commasSeparatePeople = isToLine && pieces.slice(0, -1).every(({ separator }) => separator !== ';')
  const isOnePerson = !isToLine && pieces.findIndex(({ address }) => address) === last
  const grouped: Piece[] = []
  let nameStart = ''
  for (const [at, piece] of pieces.entries()) {
    const previous = grouped.at(-1)
    const { before, address, separator } = piece
    const isOtherRecipient = commasSeparatePeople && !mayBeSurname(piece, pieces[at + 1])
    const isInName = at < last && (isOnePerson || (separator === ',' && !isOtherRecipient))
    if (address || isMistypedAddress(piece)) {
      grouped.push({ ...piece, before: nameStart + before })
      nameStart = ''
    } else if (previous?.address && !nameStart && (isOnePerson || isAboutPrevious(before, isInName)))
      previous.after += `${pieces[at - 1]?.separator}${before}`
    // Outlook writes `Lima, Ana <ana@example.org>` without quotation marks.
    else if (isInName) nameStart += before + separator
    else if ((nameStart + before).trim()) {
      grouped.push({ ...piece, before: nameStart + before })
      nameStart = ''
    }
  }
  return grouped
}

/** `Lima, Ana <…>` is one name. `Ana Lima, Bo Berg <…>` and `Ana Lima, bo@…` are two people. */
function mayBeSurname(piece: Piece, next: Piece | undefined): boolean {
  const [own = [], other = []] = [piece, next].map((one) => one?.before.replace(mailLabel, '').match(/\S+/g) ?? [])
  return other.length > 0 && (own.length <= 1 || other.length === 1)
}

/** Whether a text without an address is about the person before it. After `Declined:`, it is someone else. */
function isAboutPrevious(text: string, mayBeInName: boolean): boolean {
  if (!/\p{L}/u.test(text)) return true
  if (statusInWords(labelOf(text))) return false

  return statusInWords(text) !== undefined || !(mayBeInName || isWrittenLikeName(text))
}

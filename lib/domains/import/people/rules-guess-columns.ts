import { isOneAddress, mayBeAddress } from '#domains/import/rules-addresses'
import { headerSearchRows, maxBy, type Row } from '#domains/import/rules-table-rows'
import type { Columns } from '#domains/import/view'
import { mayBeHeading } from './rules-headings.ts'
import { isListItem, labelOf, mailLabel, withoutListMark } from './rules-pasted-lines.ts'
import { columnRulesOf, lettersOf, parseNormalizedWordList, personStatusOfCell } from './rules-status-keywords.ts'
import { hasAddressInCell, possibleHeadingIn } from './rules-table-lines.ts'
import { addressesIn, isNameOf } from './rules-words.ts'

// Not translated in this file: words to look for, in many languages.

const emailWords = parseNormalizedWordList(
  'mail, correo, courriel, e-post, sähköposti, почт, пошт, メール, 邮箱, 邮件, 郵件, 이메일, بريد, ईमेल',
)

const headerWords = {
  email: parseNormalizedWordList('email, email address, e-mail-adresse, adresse e-mail, correo electrónico'),
  name: parseNormalizedWordList(`name, full name, display name, first and last name, vor- und nachname, nom, nom complet, nombre,
    nombre completo, nombre y apellidos, nome, nome completo, naam, namn, navn, nimi, imię i nazwisko, ad soyad, имя, фио,
    名前, お名前, 氏名, 姓名, 이름, الاسم, नाम`),
  firstName: parseNormalizedWordList(
    'first name, first, given name, vorname, prénom, voornaam, förnamn, fornavn, etunimi, imię',
  ),
  lastName:
    parseNormalizedWordList(`last name, last, surname, family name, nachname, nom de famille, apellido, apellidos, cognome, sobrenome,
    achternaam, efternamn, etternavn, efternavn, sukunimi, nazwisko, фамилия`),
  nickname: parseNormalizedWordList('nickname'),
  status: parseNormalizedWordList(
    'status, approval status, state, rsvp, rsvp status, attending, statut, estado, stato',
  ),
}

const normalizeHeader = (header: string) =>
  lettersOf(header).replace(/^(?:whatisyour|whatsyour|your|attendee|guest|member)/, '')
const isKnownHeader = (header: string) =>
  Object.values(headerWords).some((list) => list.includes(normalizeHeader(header)))
const mentionsEmail = (header: string) =>
  !/@|\w\.\w/.test(header) && emailWords.some((word) => lettersOf(header).includes(word))

const filledCellCountOf = ({ cells }: Row) => cells.filter(Boolean).length
const hasAddressColumn = ({ cells }: Row) => cells.some(isOneAddress)
export const hasKnownHeader = ({ cells }: Row): boolean => cells.some(isKnownHeader)

/** "Do not email:" mentions email too, but is about the people below it. */
const isAboutPeopleBelow = (row: Row) => !hasKnownHeader(row) && mayBeHeading(possibleHeadingIn(row))

/** Finds the header row, which may be below a title row; undefined if there is none. */
export function findHeader(rows: readonly Row[]): Row | undefined {
  const top = rows.slice(0, headerSearchRows).filter((row) => hasAddressColumn(row) || !isAboutPeopleBelow(row))
  // A header can't be below an email address, unless that address is in a title row with fewer cells than the header.
  const mayBeAbove = (above: Row, row: Row) =>
    !hasAddressColumn(above) || (filledCellCountOf(above) < filledCellCountOf(row) && hasKnownHeader(row))
  const isAboveData = (row: Row, at: number) =>
    !hasAddressColumn(row) && top.slice(0, at).every((above) => mayBeAbove(above, row))
  const named = top.filter((row, at) => isAboveData(row, at) && row.cells.some(mentionsEmail))
  if (named.length > 0) return maxBy(named, (row) => filledCellCountOf(row) + row.cells.filter(isKnownHeader).length)
  const first = top.find(hasAddressColumn)
  if (!first) return undefined
  // `Name <address>` is also how a To line looks, so only a header that we know makes it a table.
  const needsKnownHeader = first.cells.some((cell) => cell.includes('<'))
  const isKnown = (cell: string) => isKnownHeader(cell) || (cell !== '' && columnRulesOf(cell, true).isStatus)
  const above = top.slice(0, top.indexOf(first)).filter(({ cells }) => !needsKnownHeader || cells.some(isKnown))
  return above.find(
    (row) => filledCellCountOf(row) >= Math.max(2, filledCellCountOf(first)) && !/@|\w\.\w/.test(row.cells.join()),
  )
}

/** Whether rows are a table. Lines that only list people, such as a To line, have separators too, but are none. */
export function isTable(rows: readonly Row[], header: Row | undefined): boolean {
  const isToLine = ({ cells }: Row) => cells.some((cell) => /<[^<>@]*@/.test(cell))
  if (!header || header.width === 1)
    return isHeaderlessTable(rows) && rows.some((row) => !isToLine(row) && hasNameOrStatus(row))
  if (hasKnownHeader(header) || rows.some(hasNameOrStatus)) return true

  const fitsHeader = (row: Row) => row.width >= header.width && row.cells.every((cell) => !cell || isOneAddress(cell))
  return !labelOf(header.cells[0] ?? '') && rows.some(fitsHeader)
}

/** Whether only To lines make rows look like a table. For programs, a list with other people stays the table that it was. */
export function isListWithToLines(rows: readonly Row[], header: Row | undefined, askAboutWords = false): boolean {
  const others = rows.filter(({ cells }) => !mailLabel.test(cells.join('\t')))
  return others.length < rows.length && !isTable(others, header) && (askAboutWords || !others.some(hasAddressInCell))
}

/** Whether each person's line is numbered or has a bullet. */
export function isMarkedList(rows: readonly Row[], header: Row | undefined): boolean {
  return (header?.width ?? 1) === 1 && rows.filter(hasAddressColumn).every(({ cells }) => isListItem(cells.join(' ')))
}

/** Whether a row has a cell without an address beside one with an address, and no label such as `To:`. */
function hasNameOrStatus({ cells }: Row): boolean {
  const text = cells.join('\t')
  if (!mayBeAddress(text)) return false
  if (labelOf(cells[0] ?? '') && addressesIn(text).length > 1) return false

  const outsideBrackets = text.replace(/\([^()]*\)/g, (part) => part.replaceAll('\t', ' ')).split('\t')
  // A cell such as `invited by olga@example.org` is a remark, not a person.
  return outsideBrackets.some((cell) => (cell && !mayBeAddress(cell)) || /^\p{L}+ \p{Ll}+:? [^\s<(]+@/u.test(cell))
}

/** Whether rows without a header have the addresses in one column, and something else beside them. */
function isHeaderlessTable(rows: readonly Row[]): boolean {
  const data = rows.filter(hasAddressColumn)
  const places = new Set(data.map(({ cells }) => cells.findIndex(isOneAddress)))
  const cells = data.flatMap((row) => row.cells.filter(Boolean))
  const addresses = cells.filter(isOneAddress)
  if (addresses.length === 0 || addresses.some((cell) => cell.includes('<'))) return false
  // A few lines of `Name, address` among those of `Name - address` make no table.
  const lines = rows.filter((row) => row.width === 1 && !hasAddressColumn(row) && mayBeAddress(row.cells.join()))
  if (lines.length >= data.length && data.every((row) => filledCellCountOf(row) <= 2)) return false
  // Even one cell beside an address makes it a table, since that cell may say that the person opted out.
  const hasRemark = addresses.length === data.length && cells.length > addresses.length
  return (places.size === 1 && hasRemark) || addresses.length / cells.length <= (places.size === 1 ? 1 / 2 : 1 / 3)
}

export function guessColumns(headers: readonly string[], rows: readonly Row[], width: number): Columns {
  const all = Array.from({ length: width }, (_, at) => at + 1)
  const count = (column: number, test: (cell: string) => boolean) =>
    rows.filter(({ cells }) => cells[column - 1] && test(cells[column - 1] ?? '')).length
  const titled = (kind: keyof typeof headerWords) =>
    all.filter(
      (column) => headerWords[kind].includes(normalizeHeader(headers[column - 1] ?? '')) && count(column, Boolean) > 0,
    )
  const exact = titled('email')
  const weight = (column: number) => (exact.includes(column) ? 100 : mentionsEmail(headers[column - 1] ?? '') ? 10 : 1)
  const email = maxBy(all, (column) => count(column, mayBeAddress) * weight(column)) ?? 0
  const namesStatus = (column: number) => count(column, (cell) => personStatusOfCell(cell, true) !== undefined) > 0
  const likelyStatus =
    titled('status').find((column) => namesStatus(column) || columnRulesOf(headers[column - 1] ?? '', true).yes) ??
    all.find((column) => columnRulesOf(headers[column - 1] ?? '', true).isStatus && count(column, Boolean) > 0) ??
    0
  const { neutral } = columnRulesOf(headers[likelyStatus - 1] ?? '', true)
  const status = count(likelyStatus, (cell) => !neutral?.test(cell)) > 0 ? likelyStatus : 0
  const [[name = 0], [first = 0], [last = 0]] = [titled('name'), titled('firstName'), titled('lastName')]
  const mostly = (column: number, pattern: RegExp) =>
    count(column, (cell) => pattern.test(withoutListMark(cell))) > rows.length / 2
  if (name && (first ? last || mostly(name, / /) : !last)) return { email, name, lastName: 0, status }
  // "Name" and "Nombre" are ambiguous. Beside "Vorname" the column is the last name; beside "Apellido", the first name.
  if (first || name) return { email, name: first || name, lastName: last || name, status }
  if (headers.some(isKnownHeader)) return { email, name: titled('nickname')[0] ?? 0, lastName: last, status }
  if (mostly(email, /. </)) return { email, name: email, lastName: 0, status }
  const varies = (column: number) =>
    new Set(rows.map(({ cells }) => cells[column - 1])).size > Math.min(12, rows.length / 2)
  // A form can ask about several people, so pair "Parent email" with "Parent forename".
  const owner = /^(.{3,}?)e-?mail/i.exec(headers[email - 1] ?? '')?.[1]
  const owned = all.filter((column) => owner && column !== email && headers[column - 1]?.startsWith(owner))
  const [one = 0, next = 0] = (owned.length > 0 ? owned : all).filter(
    (column) =>
      mostly(column, /^\p{Lu}[\p{L}\p{M} .,'’-]*$|^[\p{Lo}\p{M} ]+$/u) && varies(column) && !namesStatus(column),
  )
  if (!one && !headers.some(Boolean))
    return { email, name: columnOfLowercaseNames(rows, all, email), lastName: 0, status }

  return { email, name: one, lastName: next === one + 1 && !mostly(one, / /) ? next : 0, status }
}

/** The column in which most cells are words of their row's address; 0 if there is none. */
function columnOfLowercaseNames(rows: readonly Row[], columns: readonly number[], email: number): number {
  const hasName = (column: number) => (row: Row) => {
    const cell = row.cells[column - 1] ?? ''
    return /^[\p{L} '’-]+$/u.test(cell) && isNameOf(row.cells[email - 1] ?? '', cell)
  }
  return columns.find((column) => rows.filter(hasName(column)).length > rows.length / 2) ?? 0
}

import { mayBeAddress } from '#domains/import/rules-addresses'
import type { Row } from '#domains/import/rules-table-rows'
import { type Columns, columnKinds } from '#domains/import/view'
import { parsePastedLine } from './pasted-line.ts'
import { maxWordsLength, shorten } from './person-entries.ts'
import { withoutListMark } from './rules-pasted-lines.ts'
import { maySayNo } from './rules-status-in-words.ts'
import { isPlainWords } from './rules-statuses.ts'
import { joinWords } from './rules-words.ts'
import type { PersonWithWords } from './words-as-columns.ts'

type PersonInRow = Pick<PersonWithWords, 'name' | 'address' | 'words' | 'label'>

/** A row has several people if its cell for the address has. */
export function peopleInRow(cells: readonly string[], columns: Columns, rowsBelow: readonly Row[] = []): PersonInRow[] {
  const [address = '', nameCell = '', last = ''] = columnKinds.map((kind) => cells[columns[kind] - 1])
  const first = nameInCell(withoutListMark(nameCell))
  const name = first.endsWith(` ${last}`) ? first : `${first} ${last}`.trim()
  const words = [maySayNo(name) ? name : '', ...rowsBelow.flatMap((row) => row.cells)]

  const isPlain = !/[<:;,]/.test(address) && address.split('@').length <= 2
  const found = isPlain ? [] : parsePastedLine(address)
  if (found.length === 0) return [{ name, address, words: joinWords(words) }]

  return found.map((one) => ({
    name: name || one.name,
    address: one.address,
    label: one.label,
    words: joinWords([...words, one.words]),
  }))
}

/** The cells that aren't imported. Words come before numbers and codes, and are cut so that all of them fit. */
export function otherCellsOf(cells: readonly string[], { email, name, lastName }: Columns): string {
  const others = cells.filter((cell, at) => cell && ![email, name, lastName].includes(at + 1))
  const { words = [], codes = [] } = Object.groupBy(others, (cell) => (isPlainWords(cell) ? 'words' : 'codes'))
  const length = Math.min(60, Math.max(20, Math.floor(maxWordsLength / words.length) - 2))

  return [...words, ...codes.slice(0, 3)].map((cell) => shorten(cell, length)).join(', ')
}

/** The name in a cell that may be `Name <address>`. A cell with several people has no one name. */
function nameInCell(cell: string): string {
  if (!mayBeAddress(cell) || !cell.includes('<')) return cell

  const [only, other] = parsePastedLine(cell)
  return only && !other ? only.name : ''
}

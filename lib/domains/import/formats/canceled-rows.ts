import { nodesIn, textOf } from '#lib/markdown/syntax-tree-helpers'
import type { DatedRow } from './dated-rows.ts'
import { titleCellOf } from './row-title.ts'

const notHeld =
  '(?:(?:meeting |meetup )?cancell?ed|postponed|abgesagt|not held|no (?:meeting|meetup|session|seminar|journal club|jc))'
// "Canceled orders" and "Why orders get canceled" are topics.
const notice = String.raw`(?<!\b(?:gets?|got|getting|being) )\b${notHeld}(?:\W*$| ?[(:,)\]]| [-–—] | due to | because )`
const hasNotice = new RegExp(notice, 'i')
const beginsWithNotice = new RegExp(String.raw`^\W*${notice}`, 'i')

/** Whether a row says that its meeting is canceled, or has its date or `title` struck through. */
export function isCanceled(row: DatedRow, title: string): boolean {
  const nodes = row.cells.flatMap((cell) => cell.nodes.flatMap(nodesIn))
  const struck = nodes.filter(({ type }) => type === 'delete').map(textOf)
  if (struck.some((text) => text.includes(row.date.written.text) || text.includes(title))) return true

  return hasNotice.test(titleCellOf(row)?.text ?? '') || row.cells.some(({ text }) => beginsWithNotice.test(text))
}

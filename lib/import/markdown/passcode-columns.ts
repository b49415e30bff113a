import type { RootContent, TableCell } from 'mdast'
import { quoteFoundCallDetails } from '#lib/import/calls/extract-video-call-details'
import { passcodeWord } from '#lib/import/calls/remove-call-details-from-text'
import type { ReaderContext } from '#lib/import/planned-item-types'
import { t } from '#lib/translation/t'
import { lineOf, nodesIn, textOf } from './syntax-tree-helpers.ts'

/** Matches a word that announces a passcode. */
export const passcodeLabel = new RegExp(String.raw`${passcodeWord}(?!\p{sc=Latin})`, 'iu')

/** A passcode has at least four characters, unlike the number of a chip's pin. */
const mayBePasscode = (cell: TableCell) => textOf(cell).length >= 4 || nodesIn(cell).some(({ type }) => type === 'link')

/** Empties the tables' columns of passcodes. Later checks read each row without its header, and would miss them. */
export function emptyPasscodeColumns(blocks: readonly RootContent[], { warn }: ReaderContext): void {
  for (const table of blocks.flatMap(nodesIn).filter((node) => node.type === 'table')) {
    const [header = [], ...rows] = table.children.map((row) => row.children)

    // In a table of labels and values, such as "PIN | 1234", later checks need the labels.
    const hasLabelsAtLeft = header.length === 2 && header.some((cell) => /\d/.test(textOf(cell)))
    const isSecret = header.map((cell, at) => passcodeLabel.test(textOf(cell)) && !(hasLabelsAtLeft && at === 0))
    const cells = rows.flatMap((row) => row.filter((cell, at) => isSecret[at] && mayBePasscode(cell)))
    if (cells.length === 0) continue

    const quotes = quoteFoundCallDetails(cells.map((cell) => ({ text: textOf(cell) })))
    warn(lineOf(table), t('We left out what looks like a passcode: {quotes}', { quotes }))
    for (const cell of cells) cell.children = []
  }
}

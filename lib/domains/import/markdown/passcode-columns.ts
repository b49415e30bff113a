import type { RootContent, TableCell } from 'mdast'
import { quoteFoundCallDetails } from '#domains/import/calls/extract-video-call-details'
import { passcodeWord } from '#domains/import/calls/remove-call-details-from-text'
import type { ReaderContext } from '#domains/import/planned-item-types'
import { lineOf, nodesIn, textOf } from '#lib/markdown/syntax-tree-helpers'
import { t } from '#lib/translation/t'

/** Matches a word that announces a passcode. */
export const passcodeLabel = new RegExp(String.raw`(?:${passcodeWord}|zoom code)s?(?!\p{sc=Latin})`, 'iu')

/** Empties the tables' columns of passcodes. Later checks read each row without its header, and would miss them. */
export function emptyPasscodeColumns(blocks: readonly RootContent[], { warn }: ReaderContext): void {
  for (const table of blocks.flatMap(nodesIn).filter((node) => node.type === 'table')) {
    const [header = [], ...rows] = table.children.map((row) => row.children).filter((row) => row.some(textOf))

    // In a table of labels and values, such as "PIN | 1234", later checks need the labels.
    const hasLabelsAtLeft = header.length === 2 && header.some((cell) => /\d/.test(textOf(cell)))
    const isSecret = header.map((cell, at) => passcodeLabel.test(textOf(cell)) && !(hasLabelsAtLeft && at === 0))
    // Under the header "Pin", a short value is a pin of a chip.
    const mayBeSecret = (cell: TableCell, at: number) =>
      cell.children.length > 0 && !(textOf(cell).length < 4 && /^pin$/i.test(textOf(header[at] ?? cell)))
    const cells = rows.flatMap((row) => row.filter((cell, at) => isSecret[at] && mayBeSecret(cell, at)))
    if (cells.length === 0) continue

    const quotes = quoteFoundCallDetails(cells.map((cell) => ({ text: textOf(cell) })))
    warn(lineOf(table), t('We left out what looks like a passcode: {quotes}', { quotes }))
    for (const cell of cells) cell.children = []
  }
}

/** Writes rows with tabs, as from a spreadsheet, as a table if they have a column of passcodes. It is then emptied too. */
export function withTabbedPasscodesAsTable(text: string): string {
  return text.replace(/^(\S[^\t\n]{0,200}\t.*)((?:\n[^\t\n]{0,200}\t.*)+)/gm, (all, header: string, rows: string) => {
    const delimiter = header.split('\t').fill('---').join('\t')
    return passcodeLabel.test(header) ? `${header}\n${delimiter}${rows}`.replaceAll('\t', ' | ') : all
  })
}

import { textMarkdown } from './rules.ts'
import { type BoardText, type BoardTexts, findGoneLines, type GoneLine } from './rules-gone-items.ts'
import { findItemLines } from './rules-item-lines.ts'
import { withoutPassages } from './rules-remove-items.ts'

// What becomes of the notes when items have gone from their board, or were rewritten there.

/** `gone` has the lines that were removed or rewritten. `untakenIds` are the items that the notes no longer count as taken. */
export type FollowedBoard = { markdown: string; gone: GoneLine[]; untakenIds: string[] }

/** Removes the lines of gone items. With `mayRewrite`, those that their authors rewrote get the new words instead. */
export function followBoard(markdown: string, board: BoardTexts, mayRewrite: boolean): FollowedBoard {
  const gone = findGoneLines(markdown, board)
  const doubled = findRewrittenToOthersLines(withoutPassages(markdown, gone), board.items)
  const inPlace = mayRewrite ? board.items.filter((item) => item.newText && !doubled.includes(item)) : []

  const lines = markdown.split('\n')
  const removed: GoneLine[] = []
  for (const line of gone) {
    const newText = line.items.find((item) => inPlace.includes(item))?.newText
    if (newText && !line.isMergedTitle) lines[line.at] = withNewWords(lines[line.at] ?? '', line, newText)
    else removed.push(line)
  }

  // A rewritten item stays taken if its line got the new words, or an editor had cut that line.
  const rewritten = gone.filter((line) => !removed.includes(line)).flatMap(({ items }) => items)
  const hadLine = findItemLines(markdown.split('\n'), board.items).flatMap(({ items }) => items)
  const staysTaken = (item: BoardText) => inPlace.includes(item) && rewritten.includes(item) === hadLine.includes(item)
  const untakenIds = board.items.flatMap((item) => (item.isGone && item.id && !staysTaken(item) ? item.id : []))

  return { markdown: withoutPassages(lines.join('\n'), removed), gone, untakenIds }
}

/** If an item's new words were in the notes before, that line isn't its author's to take back. */
function findRewrittenToOthersLines(markdown: string, items: readonly BoardText[]): BoardText[] {
  if (!items.some(({ newText }) => newText)) return []

  const sought = items.map((item) => ({ item, text: item.newText ?? item.text }))
  return findItemLines(markdown.split('\n'), sought).flatMap((line) =>
    line.items.flatMap(({ item }) => (item.newText ? item : [])),
  )
}

/** Keeps the line's marker, label, owner and date. */
function withNewWords(line: string, { written, words }: GoneLine, text: string): string {
  const from = line.lastIndexOf(written) + written.indexOf(words)
  return line.slice(0, from) + textMarkdown(text) + line.slice(from + words.length)
}

import type { Element, ElementContent, RootContent } from 'hast'
import { isBoardFactsLine } from '#domains/notes/text/rules-headings'
import { textOf } from '#lib/markdown/excerpt'

export const isElement = (node: RootContent): node is Element => node.type === 'element'
export const isList = (node: RootContent | undefined): boolean =>
  node?.type === 'element' && /^[ou]l$/.test(node.tagName)

// `search_hidden` in prisma/sql/search-words.sql takes labels and checkboxes off a hidden line too, so that it is still recognized.
export const checkboxPrefix = /^[☐☑] /

export function textWithout(node: ElementContent, isLeftOut: (element: Element) => boolean): string {
  if (!isElement(node)) return textOf(node)
  return isLeftOut(node) ? '' : node.children.map((child) => textWithout(child, isLeftOut)).join('')
}

const isFootnoteMark = ({ properties }: Element) => 'dataFootnoteRef' in properties

export function blockTextOf(block: Element): string {
  return textWithout(block, isFootnoteMark).replace(/\s+/g, ' ').trim()
}

/** For quoting as plain text, where struck words would read as if they still held. */
export function withoutStruckWords(block: Element): Element {
  const kept = block.children.filter((node) => !isElement(node) || node.tagName !== 'del')

  return { ...block, children: kept.map((node) => (isElement(node) ? withoutStruckWords(node) : node)) }
}

/** The items of a list, or the lines of a paragraph. Other blocks have none. */
export function linesOf(block: Element): Element[] {
  if (isList(block)) return block.children.filter(isElement)
  if (block.tagName !== 'p') return []
  const lines: ElementContent[][] = [[]]
  for (const node of block.children) {
    if (isElement(node) && node.tagName === 'br') lines.push([])
    else lines.at(-1)?.push(node)
  }
  return lines.map((children) => ({ ...block, children }))
}

/** An element's children without the white space between them. */
export const contentOf = ({ children }: Element): ElementContent[] =>
  children.filter((node) => isElement(node) || textOf(node).trim() !== '')

export const listsIn = (item: Element): Element[] => item.children.filter(isElement).filter(isList)

/** A list item without the lists, quotes and further paragraphs below it. */
export function firstParagraphOf(item: Element): Element {
  const [first] = contentOf(item)
  if (first && isElement(first) && first.tagName === 'p') return first

  const end = item.children.findIndex(
    (node) => isElement(node) && /^(?:[ou]l|blockquote|pre|table)$/.test(node.tagName),
  )
  return end < 0 ? item : { ...item, children: item.children.slice(0, end) }
}

/** Such a line introduces what follows. */
export function isBoldOrEndsWithColon(line: Element): boolean {
  return (
    /[:：]$/.test(blockTextOf(line)) || contentOf(line).every((node) => isElement(node) && node.tagName === 'strong')
  )
}

/** Whether block `at` is the heading of a board's topic. That is never a label, even if it says "Decisions". */
export function isBoardTopicAt(nodes: readonly RootContent[], at: number): boolean {
  // A tree has a line break between two blocks.
  const [heading, below] = nodes.slice(at, at + 3).filter(isElement)
  if (heading?.tagName !== 'h2' || below?.tagName !== 'p') return false

  const isItalic = contentOf(below).every((node) => isElement(node) && node.tagName === 'em')
  return isBoardFactsLine(blockTextOf(below), isItalic)
}

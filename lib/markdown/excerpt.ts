import type { ElementContent, Root, RootContent } from 'hast'
import { toString as textOf } from 'hast-util-to-string'
import { cutAtWord } from '#lib/text/unicode'

export { textOf }

/** The beginning of a text without its headings, cut at a word boundary. */
export function excerptOf(tree: Root, length = 180): string {
  const parts = tree.children.map((node) =>
    node.type === 'element' && /^h[1-6]$/.test(node.tagName) ? '' : paragraphLinesOf(node),
  )
  const lines = parts.flatMap((part) => part.split('\n')).flatMap((line) => line.replace(/\s+/g, ' ').trim() || [])
  return cutAtWord(joinLines(lines), length).replace(/ ·…$/, '…')
}

/** A node's text with a line for each paragraph and list item. The line breaks within them become spaces. */
function paragraphLinesOf(node: RootContent | ElementContent): string {
  if (node.type !== 'element') return textOf(node).replaceAll('\n', ' ')

  const text = node.children.map(paragraphLinesOf).join('')
  return node.tagName === 'p' || node.tagName === 'li' ? `\n${text}\n` : text
}

const finalPunctuation = /[\p{Terminal_Punctuation}…]["'\p{Pi}\p{Pf})]?$/u

/** Lines without punctuation get a dot between them, since they would read as one sentence. */
function joinLines(lines: readonly string[]): string {
  return lines
    .map((line, at) => (at === lines.length - 1 || finalPunctuation.test(line) ? line : `${line} ·`))
    .join(' ')
}

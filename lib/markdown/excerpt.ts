import type { ElementContent, Root, RootContent } from 'hast'
import { cutAtWord } from '#lib/text/unicode'

export function textOf(node: RootContent | ElementContent): string {
  if (node.type === 'text') return node.value
  return 'children' in node ? node.children.map(textOf).join('') : ''
}

/** The beginning of a text without its headings, cut at a word boundary. */
export function excerptOf(tree: Root, length = 180): string {
  const parts = tree.children.map((node) =>
    node.type === 'element' && /^h[1-6]$/.test(node.tagName) ? '' : textOf(node),
  )
  return cutAtWord(parts.join(' ').replace(/\s+/g, ' ').trim(), length)
}

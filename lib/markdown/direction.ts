import type { ElementContent, Root } from 'hast'
import { directionOf, hasRightToLeft } from '#lib/text/unicode'
import { textOf } from './excerpt.ts'

const blockTag = /^(?:p|h[1-6]|[ou]l|li|blockquote|table|t[dh])$/

/** Gives each block its own direction, if the text has any that runs from right to left. Code runs from left to right. */
export function withDirections(tree: Root): Root {
  if (!tree.children.some((node) => hasRightToLeft(textOf(node)))) return tree
  return { ...tree, children: tree.children.map((node) => (node.type === 'element' ? withDirection(node) : node)) }
}

function withDirection(node: ElementContent): ElementContent {
  if (node.type !== 'element') return node
  const dir = /^(?:pre|code)$/.test(node.tagName) ? 'ltr' : blockTag.test(node.tagName) && directionOf(textOf(node))
  return {
    ...node,
    properties: { ...node.properties, ...(dir && { dir }) },
    children: node.children.map(withDirection),
  }
}

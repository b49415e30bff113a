import type { Nodes, Parent, RootContent, Text } from 'mdast'

declare module 'mdast' {
  interface TextData {
    /** Marks text that is written without escaping, such as `[[links]]`. */
    isRaw?: true
  }
  interface ListItemData {
    /** The item's number as it was typed, which is what the site shows. */
    number?: number
  }
  interface CodeData {
    /** Marks code between fences. Other code blocks can be ordinary text that is indented, or too long to parse. */
    isFenced?: true
  }
  interface ParagraphData {
    /** Marks the label of a collapsible section (`<summary>`). */
    isSummary?: true
  }
}

export const textNode = (value: string): Text => ({ type: 'text', value })

/** A node and all nodes within it, in the order of the text. */
export function nodesIn(node: Nodes): Nodes[] {
  return 'children' in node ? [node, ...node.children.flatMap(nodesIn)] : [node]
}

/** The words of a node, without markup and pictures. */
export function textOf(node: Nodes): string {
  if (node.type === 'break') return '\n'
  if ('value' in node) return node.value
  const between = /^(?:list|listItem|blockquote|table)$/.test(node.type) ? '\n' : node.type === 'tableRow' ? ' | ' : ''
  return 'children' in node ? node.children.map(textOf).join(between) : ''
}

/** Like `textOf`, with empty lines for fenced code: a date there is a sample. */
export const textOutsideFencesOf = (node: RootContent): string => textOf(withEmptyFences(node))

function withEmptyFences(node: RootContent): RootContent {
  if (node.type === 'code' && node.data?.isFenced) return { ...node, value: node.value.replace(/.+/g, '') }
  return 'children' in node && !hasInlineChildren(node) ? withChildren(node, node.children.map(withEmptyFences)) : node
}

export const lineOf = (node: Nodes): number => node.position?.start.line ?? 1

/** Copies a node with new children. The caller must ensure that this type of node may contain them. */
export const withChildren = <T extends Parent>(node: T, children: readonly RootContent[]): T => ({ ...node, children })

export const hasInlineChildren = ({ type }: Nodes): boolean =>
  /^(?:paragraph|heading|tableCell|strong|emphasis|delete|link|linkReference)$/.test(type)

export function mergeTextNodes(nodes: readonly RootContent[]): RootContent[] {
  const joined: RootContent[] = []
  for (const node of nodes) {
    const last = joined.at(-1)
    if (node.type === 'text' && last?.type === 'text' && !node.data && !last.data)
      joined[joined.length - 1] = { ...last, value: last.value + node.value }
    else if (node.type !== 'text' || node.value) joined.push(node)
  }
  return joined
}

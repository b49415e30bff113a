import type { RootContent } from 'mdast'
import { isBlock } from './html-to-markdown.ts'
import { hasInlineChildren, mergeTextNodes, nodesIn, textNode, withChildren } from './syntax-tree-helpers.ts'

/** Removes empty nodes, links within links, and spaces around line breaks. */
export function cleanUpNode(node: RootContent): RootContent[] {
  if (!('children' in node)) return [node]
  let children = mergeTextNodes(node.children.flatMap(cleanUpNode))
  if (node.type === 'link')
    children = children.flatMap((child): RootContent[] => (child.type === 'link' ? child.children : [child]))
  if (node.type === 'heading' || node.type === 'tableCell')
    for (const inner of children.flatMap(nodesIn)) {
      if (inner.type === 'break') Object.assign(inner, textNode(' '))
      if (inner.type === 'text') inner.value = inner.value.replaceAll('\n', ' ')
    }
  for (const [at, child] of children.entries()) {
    if (child.type !== 'text') continue
    if (children[at - 1]?.type === 'break') child.value = child.value.trimStart()
    if (children[at + 1]?.type === 'break') child.value = child.value.trimEnd()
  }
  children = mergeTextNodes(children)
  const isKept = /^(?:tableCell|tableRow|link)$/.test(node.type)
  if (!hasInlineChildren(node)) {
    const isEmpty = node.type === 'table' && !children.flatMap(nodesIn).some((one) => 'value' in one || 'url' in one)
    return isKept || (children.length > 0 && !isEmpty) ? [withChildren(node, children)] : []
  }
  // Emphasis and links can't begin or end with a space or line break, so move those outside.
  const [before, after] = [extractEdgeWhitespace(children, false), extractEdgeWhitespace(children, true)]
  const kept = isKept || children.length > 0 ? [withChildren(node, children)] : []
  return isBlock(node) ? kept : [...before, ...kept, ...after]
}

function extractEdgeWhitespace(nodes: RootContent[], atEnd: boolean): RootContent[] {
  const taken: RootContent[] = []
  for (let edge = nodes.at(atEnd ? -1 : 0); edge; edge = nodes.at(atEnd ? -1 : 0)) {
    if (edge.type !== 'break' && (edge.type !== 'text' || edge.value.trim())) {
      if (edge.type !== 'text') break
      const words = atEnd ? edge.value.trimEnd() : edge.value.trimStart()
      taken.push(textNode(atEnd ? edge.value.slice(words.length) : edge.value.slice(0, -words.length)))
      edge.value = words
      break
    }
    taken.push(...nodes.splice(atEnd ? -1 : 0, 1))
  }
  return atEnd ? taken.reverse() : taken
}

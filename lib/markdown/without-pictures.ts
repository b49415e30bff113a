import type { Element, Root, RootContent } from 'hast'

/** Removes a tree's pictures, and the links and paragraphs that held nothing else. */
export function withoutPictures<T extends Root | Element>(node: T): T {
  const children = node.children
    .filter((child) => !isOnlyPictures(child))
    .map((child) => (child.type === 'element' ? withoutPictures(child) : child))

  return { ...node, children }
}

function isOnlyPictures(node: RootContent): boolean {
  if (node.type !== 'element') return false
  if (node.tagName === 'img') return true

  const isWrapper = node.tagName === 'a' || node.tagName === 'p'
  return isWrapper && node.children.length > 0 && node.children.every(isOnlyPictures)
}

import type { Element, Root } from 'hast'

const withIdPrefix = (id: string) => (id === 'footnote-label' ? 'user-content-footnote-label' : id)

/** Adds the `user-content-` prefix to the id of the footnotes' heading, and to the ARIA references to that id. */
export function prefixFootnoteLabel(tree: Root): void {
  const waiting: (Root | Element)[] = [tree]
  for (let node = waiting.pop(); node; node = waiting.pop()) {
    if (node.type === 'element') {
      const { id, ariaDescribedBy } = node.properties
      if (typeof id === 'string') node.properties.id = withIdPrefix(id)
      if (ariaDescribedBy)
        node.properties.ariaDescribedBy = [ariaDescribedBy].flat().map((each) => withIdPrefix(String(each)))
    }
    for (const child of node.children) if (child.type === 'element') waiting.push(child)
  }
}

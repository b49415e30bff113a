import type { Element, Root, RootContent } from 'hast'
import { t } from '#lib/translation/t'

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

export const isFootnotes = (node: RootContent): node is Element =>
  node.type === 'element' && 'dataFootnotes' in node.properties

function translated(node: Element): Element {
  const { properties } = node
  if (properties.id === withIdPrefix('footnote-label'))
    return { ...node, children: [{ type: 'text', value: t('Footnotes') }] }
  if ('dataFootnoteBackref' in properties) {
    const number = String(properties.ariaLabel).split(' ').at(-1) ?? ''
    return { ...node, properties: { ...properties, ariaLabel: t('Back to reference {number}', { number }) } }
  }
  return { ...node, children: node.children.map((child) => (child.type === 'element' ? translated(child) : child)) }
}

/** Translates the footnotes' heading and back links, which a stored tree has in English. */
export function withTranslatedFootnotes(tree: Root): Root {
  const children = tree.children.map((node) => (isFootnotes(node) ? translated(node) : node))
  return { ...tree, children }
}

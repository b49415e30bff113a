import type { Element, Root, RootContent } from 'hast'
import { t } from '#lib/translation/t'

export const footnoteLabelId = 'user-content-footnote-label'

export const isFootnotes = (node: RootContent): node is Element =>
  node.type === 'element' && 'dataFootnotes' in node.properties

function translated(node: Element): Element {
  const { properties } = node
  if (properties.id === footnoteLabelId) return { ...node, children: [{ type: 'text', value: t('Footnotes') }] }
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

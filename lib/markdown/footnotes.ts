import type { Element, Root } from 'hast'
import type { Options } from 'remark-rehype'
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

/** The options of remark-rehype for the words around footnotes. They are stored with a text when it is saved. */
export function footnoteWords(): Options {
  return {
    footnoteLabel: t('Footnotes'),
    footnoteBackLabel: (index, use) =>
      t('Back to reference {number}', { number: `${index + 1}${use > 1 ? `-${use}` : ''}` }),
  }
}

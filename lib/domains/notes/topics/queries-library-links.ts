import type { Element, Root } from 'hast'
import { itemPath, type LibraryItem } from '#domains/resources/library/view-library'
import { getLinkedLibraryItems } from '#domains/resources/mentions/queries'
import { bareUrlOf } from '#domains/resources/mentions/view-link-targets'
import { isHeading } from '#lib/markdown/headings'
import { replaceLinks } from '#lib/markdown/wiki'
import { t } from '#lib/translation/t'
import { isElement } from './view-blocks.ts'

/** After each link to another site that is in the library, adds a link to its entry. CSS draws it as an icon. */
export async function addLinksToLibraryEntries(tree: Root): Promise<Root> {
  const known = await getLinkedLibraryItems(tree)

  const withEntry = (link: Element): Element[] => {
    const href = String(link.properties.href)
    const item = known.get(href)
    if (!item || href.startsWith('/')) return [link]

    // A pasted address of a part of the resource still lacks its title.
    const titled: Element = bareUrlOf(link) ? { ...link, children: [{ type: 'text', value: item.title }] } : link
    return [titled, linkToEntry(item)]
  }

  const children = tree.children.map((node) =>
    isElement(node) && !isHeading(node) ? replaceLinks(node, withEntry) : node,
  )
  return { ...tree, children }
}

function linkToEntry(item: LibraryItem): Element {
  const title = t('In our library: {title}', { title: item.title })
  const properties = { href: itemPath(item), title, ariaLabel: title, className: ['notes-library-link'] }

  return { type: 'element', tagName: 'a', properties, children: [] }
}

import GithubSlugger, { slug } from 'github-slugger'
import type { Element, Root, RootContent } from 'hast'
import { textOf } from './excerpt.ts'
import { linksIn, withLinks } from './wiki.ts'

export const isHeading = (node: RootContent): node is Element =>
  node.type === 'element' && /^h[1-6]$/.test(node.tagName)

/** Whether a link leads to a place in its own text. */
export const isInnerLink = ({ properties }: Element): boolean => String(properties.href).startsWith('#')

/** The slug of what follows the `#`, which is a heading's words or its slug. */
function wantedBy(link: Element): string {
  const fragment = String(link.properties.href).slice(1)
  return slug(new URLSearchParams(`=${fragment.replace(/[&+]/g, '')}`).get('') ?? '')
}

/**
 * A tree in which links such as `#finding-a-room`, written as on GitHub, lead to their headings. Our ids have a prefix, so
 * that they can't clash with those of the page. A heading that lacks an id gets one.
 */
export function withHeadingLinks(tree: Root): Root {
  const wanted = new Set(linksIn(tree).filter(isInnerLink).map(wantedBy))
  if (wanted.size === 0) return tree
  const slugger = new GithubSlugger()
  const ids = new Map<string, string>()
  const children = tree.children.map((node) => {
    if (!isHeading(node)) return node
    const name = slugger.slug(textOf(node).trim())
    if (!wanted.has(name)) return node
    const id = String(node.properties.id ?? `h-${name}`)
    ids.set(name, id)
    return { ...node, properties: { ...node.properties, id } }
  })
  return withLinks({ ...tree, children }, (link) => {
    const id = isInnerLink(link) && ids.get(wantedBy(link))
    return [id ? { ...link, properties: { ...link.properties, href: `#${id}` } } : link]
  })
}

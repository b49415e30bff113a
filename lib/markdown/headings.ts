import GithubSlugger, { slug } from 'github-slugger'
import type { Element, Root, RootContent } from 'hast'
import { textOf } from './excerpt.ts'
import { linksIn, replaceLinks } from './wiki.ts'

export const isHeading = (node: RootContent): node is Element =>
  node.type === 'element' && /^h[1-6]$/.test(node.tagName)

export const isFragmentLink = ({ properties }: Element): boolean => String(properties.href).startsWith('#')

/** The slug of the heading that a `#fragment` link points to. The fragment can be the heading's text or its slug. */
function targetSlugOf(link: Element): string {
  const fragment = String(link.properties.href).slice(1)
  return slug(new URLSearchParams(`=${fragment.replace(/[&+]/g, '')}`).get('') ?? '')
}

/** Points GitHub-style links such as `#finding-a-room` to our prefixed heading ids, adding an id where needed. */
export function withHeadingLinks(tree: Root): Root {
  const wanted = new Set(linksIn(tree).filter(isFragmentLink).map(targetSlugOf))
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
  return replaceLinks({ ...tree, children }, (link) => {
    const id = isFragmentLink(link) && ids.get(targetSlugOf(link))
    return [id ? { ...link, properties: { ...link.properties, href: `#${id}` } } : link]
  })
}

import type { Element, ElementContent, Root, RootContent } from 'hast'
import { CONTINUE, SKIP, visit } from 'unist-util-visit'
import { paths } from '#lib/paths'
import { withoutTrackingParameters } from '#lib/tracking'
import { splitAtLinks, type TextSegment } from './segments.ts'
import { displayUrl } from './urls.ts'

/**
 * A rehype plugin that turns `[[name]]`, `[[name|words]]` and web addresses into links, except in code and in other
 * links. Also removes tracking parameters. With `strict`, brackets that look like code are not links.
 */
export function linkify({ strict }: { strict: boolean }): (tree: Root) => void {
  const withLinks = (node: ElementContent): ElementContent[] =>
    node.type === 'text' ? splitAtLinks(node.value, { strict }).map(segmentToHastNode) : [node]

  return (tree) =>
    visit(tree, (node) => {
      if (!('children' in node) || (node.type === 'element' && /^(?:a|code|pre)$/.test(node.tagName))) return SKIP

      for (const child of node.children)
        if (child.type === 'element' && child.tagName === 'a') removeLinkTrackingParams(child)
      node.children = (node.children as ElementContent[]).flatMap(withLinks)
      return CONTINUE
    })
}

function segmentToHastNode({ text, href, name, heading }: TextSegment): ElementContent {
  const words = { type: 'text', value: text } as const
  if (href === undefined) return words
  const properties = { href, ...(name !== undefined && { dataWiki: name }), ...(heading && { dataHeading: heading }) }
  return { type: 'element', tagName: 'a', properties, children: [words] }
}

function removeLinkTrackingParams({ properties, children: [words] }: Element): void {
  const { href } = properties
  if (typeof href !== 'string' || withoutTrackingParameters(href) === href) return
  properties.href = withoutTrackingParameters(href)
  if (words?.type !== 'text' || !/^(?:https?:|www\.)\S+$/i.test(words.value)) return
  words.value = displayUrl(words.value, withoutTrackingParameters(words.value.replace(/^www/i, 'http://$&')))
}

export function wikiNameOf({ properties }: Element): string | null {
  return typeof properties.dataWiki === 'string' ? properties.dataWiki : null
}

/** All link elements of a tree, in document order. */
export function linksIn(node: Root | RootContent): Element[] {
  if (node.type === 'element' && node.tagName === 'a') return [node]
  return 'children' in node ? node.children.flatMap(linksIn) : []
}

export function replaceLinks<T extends Root | Element>(node: T, replace: (link: Element) => ElementContent[]): T {
  const children = node.children.flatMap((child): RootContent[] => {
    if (child.type !== 'element') return [child]
    return child.tagName === 'a' ? replace(child) : [replaceLinks(child, replace)]
  })
  return { ...node, children }
}

/**
 * Adds `eventId` to each `[[link]]` in an event's description, so the link opens the target saved for that event. An
 * invitation needs this because `events` comes before `resources`, and so can't call `resolveLinks`.
 */
export function withEventIdInWikiLinks(tree: Root, eventId: string): Root {
  return replaceLinks(tree, (link) => {
    const name = wikiNameOf(link)
    return [name === null ? link : { ...link, properties: { href: paths.named(name, eventId) } }]
  })
}

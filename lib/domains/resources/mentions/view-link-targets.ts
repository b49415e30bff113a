import { slug } from 'github-slugger'
import type { Element, ElementContent, Root } from 'hast'
import { textOf } from '#lib/markdown/excerpt'
import { replaceLinks, wikiNameOf } from '#lib/markdown/wiki'
import { topicSlugOf } from '#lib/text/slugs'
import { t } from '#lib/translation/t'
import { type LinkTarget, linkTargetPathOf } from './view.ts'

/** Points a tree's `[[links]]` at their targets. A broken link becomes plain text, or is marked with `markBroken`. */
export function withLinkTargets(tree: Root, targets: ReadonlyMap<string, LinkTarget>, markBroken: boolean): Root {
  return replaceLinks(tree, (link: Element): ElementContent[] => {
    const name = wikiNameOf(link)
    if (name === null) return [link]
    const target = targets.get(name)
    if (target) return [{ ...link, properties: { href: linkTargetPathOf(target) + headingFragmentOf(link, target) } }]
    if (!markBroken) return link.children
    return [{ ...link, tagName: 'span', properties: { className: ['broken-link'], title: t('Nothing has this name') } }]
  })
}

/** The URL fragment (`#…`) for a link like `[[name#Heading]]`. The link may give the heading's text or its id. */
function headingFragmentOf({ properties: { dataHeading: heading } }: Element, { kind }: LinkTarget): string {
  if (typeof heading !== 'string' || (kind !== 'page' && kind !== 'notes')) return ''
  if (/^[sh]-\S+$/.test(heading)) return `#${heading}`
  return `#s-${kind === 'page' ? slug(heading) : topicSlugOf(heading)}`
}

/** A link's URL if its text is just that URL. Otherwise null. */
export function bareUrlOf(link: Element): string | null {
  const [href, words] = [String(link.properties.href), textOf(link)]
  return /^https?:/.test(href) && [words, `http://${words}`, `https://${words}`].includes(href) ? href : null
}

export function withLinkTitles(tree: Root, titles: ReadonlyMap<string, string>): Root {
  return replaceLinks(tree, (link) => {
    const value = titles.get(bareUrlOf(link) ?? '')
    return [value ? { ...link, children: [{ type: 'text', value }] } : link]
  })
}

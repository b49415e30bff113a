import GithubSlugger from 'github-slugger'
import type { Element, Root, RootContent } from 'hast'
import type { Backlinks, LibraryLink } from '#domains/resources/mentions/view'
import { textOf } from '#lib/markdown/excerpt'
import { isHeading } from '#lib/markdown/headings'
import { linksIn, replaceLinks } from '#lib/markdown/wiki'
import { paths } from '#lib/paths'
import { truncateText } from '#lib/text/schemas'
import { t } from '#lib/translation/t'
import { groupBlocksByLabel, takeawaysIn } from './view-group-blocks-by-label.ts'

/** A topic of published notes. `day` is the date of its event, `YYYY-MM-DD`. */
export type TopicItem = {
  id: string
  slug: string
  title: string
  day: string
  event: { id: string; slug: string; title: string }
}

/** The data for a topic's page. `tree` is its section of the notes. `earlier` and `later` are sorted nearest first. */
export type TopicPage = TopicItem & {
  tree: Root
  /** What lists and link previews quote of it. */
  quote: string | null
  library: LibraryLink[]
  earlier: TopicItem[]
  later: TopicItem[]
  backlinks: Backlinks
}

const topicAnchorOf = (slug: string): string => `s-${slug}`

/** The path of a topic's heading on the page of its notes. */
export const topicInNotesPath = (eventSlug: string, slug: string): string =>
  `${paths.notes(eventSlug)}#${topicAnchorOf(slug)}`

/** Adds ids to the headings of notes. If `eventSlug` is given, also links each topic's heading to its page. */
export function withHeadingAnchors(
  tree: Root,
  topics: readonly { slug: string; firstBlock: number }[],
  eventSlug: string | null,
): Root {
  const slugs = new Map(topics.map(({ firstBlock, slug }) => [firstBlock, slug]))
  const slugger = new GithubSlugger()
  const children = tree.children.map((node, block) => {
    if (!isHeading(node)) return node
    const slug = slugs.get(block)
    const id = node.properties.id ?? (slug ? topicAnchorOf(slug) : `h-${slugger.slug(truncateText(textOf(node), 100))}`)
    const heading = { ...node, properties: { ...node.properties, id } }
    return slug && eventSlug ? linkHeading(heading, paths.topic(eventSlug, slug)) : heading
  })
  return { ...tree, children }
}

function linkHeading(heading: Element, href: string): Element {
  const link = (children: Element['children']): Element => ({
    type: 'element',
    tagName: 'a',
    properties: { href },
    children,
  })
  if (linksIn(heading).length === 0) return { ...heading, children: [link(heading.children)] }
  // The heading already contains a link, and links can't be nested, so append a separate one.
  const words = link([{ type: 'text', value: t('topic page') }])
  return { ...heading, children: [...heading.children, { type: 'text', value: ' · ' }, words] }
}

/**
 * A topic's text for its own page. Its heading is dropped, unless it contains a link: then it becomes a paragraph.
 * Footnote references link to the full notes.
 */
export function topicPageTreeOf([heading, ...blocks]: RootContent[], eventSlug: string): Root {
  const title = heading && isHeading(heading) && linksIn(heading).length > 0 ? [{ ...heading, tagName: 'p' }] : []
  return replaceLinks<Root>({ type: 'root', children: [...title, ...blocks] }, (link) => {
    const href = String(link.properties.href)
    return [href.startsWith('#') ? { ...link, properties: { href: paths.notes(eventSlug) + href } } : link]
  })
}

/** The takeaways of notes or of a topic as plain text: the items under "Takeaways" or after "Takeaway:". */
export function takeawaysOf(tree: Root): string[] {
  return groupBlocksByLabel(tree.children).flatMap(takeawaysIn)
}

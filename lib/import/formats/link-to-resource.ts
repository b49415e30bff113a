import { unwrapUrl } from '#lib/import/calls/classify-video-call-url'
import type { Origin, PlannedResource } from '#lib/import/planned-item-types'
import type { ResourceKind } from '#lib/resources/view'

const kindPatterns: readonly [RegExp, ResourceKind][] = [
  [/^(?:(?:recommended|e-?) ?)?books?$/i, 'book'],
  [/^(?:online )?courses?$/i, 'course'],
  [/^(?:research )?papers?$/i, 'paper'],
  [/^(?:articles?|blog posts?)$/i, 'article'],
  [/^(?:talks?|presentations?)$/i, 'talk'],
  [/^videos?$/i, 'video'],
  [/^interviews?$/i, 'interview'],
  [/^(?:tools?|libraries|software)$/i, 'tool'],
  [/^(?:web ?)?sites?$|^blogs$/i, 'site'],
]

/** Matches generic headings and default bookmark folders, which are useless as tags. */
const genericTag =
  /^(?:(?:useful |other |more |miscellaneous )?(?:links|resources|references|reading|bookmarks)|(?:bookmarks?|favou?rites)[ _](?:bar|menu|toolbar)|(?:mobile|unsorted) bookmarks|favou?rites|toolbar|unfiled|unsorted|unread|archive|imported|misc\w*|others?|general|by \w+|.*\?)$/i

const person = String.raw`\p{Lu}[\p{L}.'’-]*(?: \p{Lu}[\p{L}.'’-]*){1,2}`
const byAuthor = new RegExp(`^(.{3,}) by (${person}(?:(?:,| and| &) ${person})*)$`, 'u')
const commaAuthor = new RegExp(`^(.{3,}), (${person})$`, 'u')

export type ListedLink = Origin & {
  title: string
  url?: string | undefined
  description?: string | undefined
  author?: string | undefined
  year?: number | undefined
  type?: ResourceKind | undefined
  status?: PlannedResource['status']
  folder?: string | undefined
  /** The link's tags, including the headings above it. A heading such as "Books" sets the resource's kind instead. */
  tags: readonly string[]
}

/** Generic link words, such as "click here", that don't name their target. */
// Not translated: words to look for.
const genericLinkWords = new Set(
  `a an the this that these my our it its one of for to and on at here there link links url source sources see click read watch
  more also original full official related another other example examples diagram picture image page site website home homepage
  index blog post article paper pdf video talk slides recording demo code repo docs documentation details info download untitled new tab
  hier ici aquí lien quelle`.split(/\s+/),
)

const isUrlText = (title: string) => /^(?:https?:\/\/|www\.)\S+$/i.test(title)

/** Whether a title is meaningless without the text around it. */
function isGenericLinkText(title: string): boolean {
  // A number alone is a footnote mark, but with a word, as in "Video 2", it counts as a title.
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []
  return isUrlText(title) || /^\W*\d\d?\W*$/.test(title) || words.every((word) => genericLinkWords.has(word))
}

/** A title from the hyphenated words at the end of a URL, or else the shortened URL. */
function titleOfUrl(url: string): string {
  const words = /\/([a-z]+(?:-[a-z\d]+){2,})(?:\.html|\/)?$/.exec(url)?.[1]?.replaceAll('-', ' ')
  return words?.replace(/^./, (letter) => letter.toUpperCase()) ?? url.replace(/^https?:\/\/(?:www\.)?|\/$/g, '')
}

export function resourceKindOfHeading(heading: string): ResourceKind | undefined {
  return kindPatterns.find(([name]) => name.test(heading))?.[1]
}

/**
 * Builds a resource from a link, taking author and year from a title like "A talk by Ana Lima (2017)". With a
 * meaningless title such as "click here", the resource becomes a suggestion for organizers to review.
 */
export function resourceOf({ title: written, description = '', tags, ...listed }: ListedLink): PlannedResource {
  const type = listed.type ?? tags.map(resourceKindOfHeading).findLast(Boolean)
  const [, dated = written, year] = /^(.+) \(((?:19|20)\d\d)\)$/.exec(written) ?? []
  const short = dated.slice(0, 300)
  const [, named = dated, author] = byAuthor.exec(short) ?? (type === 'book' ? commaAuthor.exec(short) : null) ?? []
  const isUnnamed = listed.url && (named === '' || isUrlText(named))
  const title = isUnnamed ? titleOfUrl(listed.url ?? '') : named.replace(/^["“]([^"”]+)["”]$/, '$1')
  return {
    ...listed,
    kind: 'resource',
    url: listed.url && unwrapUrl(listed.url),
    // The key has the link as written, as in earlier imports.
    key: `resource:${listed.url ?? `${type}:${title.toLowerCase()}`}`,
    title,
    status: listed.status ?? (listed.url && isGenericLinkText(named) ? 'suggested' : undefined),
    type,
    author: listed.author ?? author,
    year: year ? Number(year) : listed.year,
    description,
    tags: tags.filter((tag) => !resourceKindOfHeading(tag) && !genericTag.test(tag)),
  }
}

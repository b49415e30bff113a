import type { Origin, PlannedResource, ReaderContext } from '#domains/import/planned-item-types'
import type { ResourceKind } from '#domains/resources/library/view'
import { unwrapUrl } from '#lib/text/unwrap-url'
import { t } from '#lib/translation/t'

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
const onlyAuthor = new RegExp(`^(?:by )?(${person}(?:(?:,| and| &) ${person})*)$`, 'u')
const commaAuthor = new RegExp(`^(.{3,}), (${person})$`, 'u')

/** A link as a file lists it. Its tags include the headings above it. One such as "Books" sets the kind instead. */
type ListedLink = Omit<PlannedResource, 'kind' | 'key' | 'description'> & { description?: string | undefined }

/** Generic link words, such as "click here", that don't name their target. */
// Not translated: words to look for.
const genericLinkWords = new Set(
  `a an the this that these my our it its one of for to and on at here there link links url source sources see click read watch
  more also original full official related another other example examples diagram picture image page site website home homepage
  index blog post article paper pdf video talk slides recording demo code repo docs documentation details info download untitled new tab
  hier ici aquí lien quelle`.split(/\s+/),
)

export const isUrlText = (title: string) => /^(?:https?:\/\/|www\.)\S+$/i.test(title)

/** Whether a title is meaningless without the text around it. */
export function isGenericLinkText(title: string): boolean {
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
  const [, dated = written, year] = /^(.+) \(((?:1[4-9]|20)\d\d)\)$/.exec(written) ?? []
  const short = dated.slice(0, 300)
  const [, named = dated, author] = byAuthor.exec(short) ?? (type === 'book' ? commaAuthor.exec(short) : null) ?? []
  const isUnnamed = listed.url && (named === '' || isUrlText(named))
  const title = isUnnamed ? titleOfUrl(listed.url ?? '') : named.replace(/^["“]([^"”]+)["”]$/, '$1')
  // Only the author tells "Algorithms - Ana Lima" from "Algorithms - Bo Berg".
  const afterDash =
    type === 'book' && !listed.url && !listed.author && !author ? onlyAuthor.exec(description)?.[1] : undefined
  const by = listed.author ?? author ?? afterDash
  const keyOf = (name: string) => `resource:${type}:${name.toLowerCase()}`
  // Up to 0.15.0, a key had no author, and a year before 1900 was part of the title.
  const formerKey = listed.url ? listed.formerKey : keyOf(Number(year) < 1900 ? written : title)
  return {
    ...listed,
    kind: 'resource',
    url: listed.url && unwrapUrl(listed.url),
    // The key has the link as written, as in earlier imports.
    key: listed.url === undefined ? keyOf(by ? `${title}:${by}` : title) : `resource:${listed.url}`,
    formerKey,
    title,
    status: listed.status ?? (listed.url && isGenericLinkText(named) ? 'suggested' : undefined),
    type,
    author: by,
    year: year ? Number(year) : listed.year,
    description: afterDash ? '' : description,
    tags: tags.filter((tag) => !resourceKindOfHeading(tag) && !genericTag.test(tag)),
  }
}

/** The names that JSON, CSV and bookmark files use for each field of a link. */
export const linkFields = {
  url: ['url', 'link', 'href', 'uri', 'website', 'homepage'],
  title: ['title', 'name', 'label', 'titel', 'titre', 'título'],
  description: ['description', 'desc', 'summary', 'excerpt', 'extended', 'note', 'notes', 'comment', 'beschreibung'],
  author: ['author', 'authors'],
  year: ['year'],
  tags: ['category', 'categories', 'tags', 'tag', 'topics', 'topic', 'keywords', 'folder'],
  kind: ['kind', 'type'],
  private: ['private', 'draft', 'hidden'],
  public: ['shared', 'public', 'published', 'visibility'],
}
const knownFieldNames = new Set(Object.values(linkFields).flat())

/** Whether `linkFromFields` reads the field with this lowercase name. */
export const isLinkField = (name: string): boolean => knownFieldNames.has(name)

/** How many of a row's cells name a field of a link, as a header's do. */
export const countLinkFields = (cells: readonly string[]): number =>
  cells.filter((cell) => isLinkField(cell.toLowerCase())).length

/** How many ignored fields a warning names. */
export const maxIgnoredFields = 12

/** The year in a field that is meant for one. Of several, as in "1859 (2003)", the first is the work's. */
const yearOfField = (text: string) =>
  Number(/\b(?:1\d{3}|20\d\d)\b|(?<=^\D{0,99})[1-9]\d\d(?=\D{0,99}$)/.exec(text.slice(0, 100))?.[0]) || undefined

/** Builds a link from a record's fields, whose names must be in lower case. */
export function linkFromFields(fields: ReadonlyMap<string, unknown>, origin: Origin): ListedLink {
  const texts = (wanted: readonly string[]) =>
    wanted.flatMap((name) => fields.get(name)).filter((text): text is string => typeof text === 'string' && text !== '')
  const anyMatches = (answer: RegExp, wanted: readonly string[]) =>
    wanted.some((name) => answer.test(String(fields.get(name) ?? '')))
  const addresses = texts(linkFields.url)
  const [named = ''] = texts(linkFields.title)
  // Pinboard calls the title "description", and puts spaces between tags.
  const isPinboard = !named && fields.has('extended')
  const [title = '', description] = [...(isPinboard ? [] : [named]), ...texts(linkFields.description)]
  const isPrivate =
    anyMatches(/^(?!(?:no?|false|0)$)./i, linkFields.private) ||
    anyMatches(/^(?:no?|false|0|private|hidden|unlisted)$/i, linkFields.public)
  return {
    ...origin,
    title,
    url: addresses.find((text) => /^https?:/i.test(text)) ?? addresses[0],
    description,
    author: texts(linkFields.author)[0],
    year: yearOfField(String(fields.get('year') ?? '')),
    type: texts(linkFields.kind).map(resourceKindOfHeading).find(Boolean),
    tags: texts(linkFields.tags)
      // Instapaper writes a JSON list into its CSV.
      .map((tags) => (tags.startsWith('[') ? tags.replace(/[[\]"]/g, '') : tags))
      .flatMap((tags) => tags.split(isPinboard ? /[\s,]+/ : /[,|;]/))
      .map((tag) => tag.trim())
      .filter(Boolean),
    folder: texts(['folder'])[0],
    status: isPrivate ? 'draft' : undefined,
  }
}

export function warnOfIgnoredFields(names: Iterable<string>, warn: ReaderContext['warn']): void {
  const others = [...names].filter((name) => name && !knownFieldNames.has(name))
  const fields = others.slice(0, maxIgnoredFields).join(', ')
  if (fields) warn(null, t('A resource has no place for these fields, so we left them out: {fields}.', { fields }))
}

export const noWebAddress = (title: string) => t('“{title}” has no web address, so we left it out.', { title })

/** Builds a resource from a link in nested folders, whose names become its tags. */
export function resourceInFolders(link: ListedLink, folders: readonly string[]): PlannedResource {
  const folder = folders.filter(Boolean).join(' / ') || undefined
  return resourceOf({ ...link, folder, tags: [...folders, ...link.tags] })
}

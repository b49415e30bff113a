import type { ResourceKind } from '../../resources/view.ts'
import type { Origin, PlannedResource } from '../model.ts'

const kinds: readonly [RegExp, ResourceKind][] = [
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

/** Headings that say nothing about a subject. */
const vague =
  /^(?:(?:useful |other |more |miscellaneous )?(?:links|resources|references|reading|bookmarks)|misc\w*|others?|general|by \w+|.*\?)$/i

const person = String.raw`\p{Lu}[\p{L}.'’-]*(?: \p{Lu}[\p{L}.'’-]*){1,2}`
const byAuthor = new RegExp(`^(.{3,}) by (${person}(?:(?:,| and| &) ${person})*)$`, 'u')
const commaAuthor = new RegExp(`^(.{3,}), (${person})$`, 'u')

type Listed = Origin & {
  title: string
  url?: string | undefined
  description?: string | undefined
  author?: string | undefined
  type?: ResourceKind | undefined
  status?: PlannedResource['status']
  /** Also headings, of which "Books" and the like tell the kind. */
  tags: readonly string[]
}

/** Words of a link that say nothing without the text around them. */
const pointsOnly = /^(?:|source|here|link|this|url)$/i

/** The words at the end of a URL, or else the URL. */
function titleOfUrl(url: string): string {
  const words = /\/([a-z]+(?:-[a-z\d]+){2,})(?:\.html|\/)?$/.exec(url)?.[1]?.replaceAll('-', ' ')
  return words?.replace(/^./, (letter) => letter.toUpperCase()) ?? url.replace(/^https?:\/\/(?:www\.)?|\/$/g, '')
}

/** The kind of resources that a heading announces. */
export function kindNamed(heading: string): ResourceKind | undefined {
  return kinds.find(([name]) => name.test(heading))?.[1]
}

/** A resource from any list of links. Takes year and author from a title such as "A talk by Ana Lima (2017)". */
export function resourceOf({ title: written, description = '', tags, ...listed }: Listed): PlannedResource {
  const type = listed.type ?? tags.map(kindNamed).findLast(Boolean)
  const [, dated = written, year] = /^(.+) \(((?:19|20)\d\d)\)$/.exec(written) ?? []
  const short = dated.slice(0, 300)
  const [, named = dated, author] = byAuthor.exec(short) ?? (type === 'book' ? commaAuthor.exec(short) : null) ?? []
  const title =
    listed.url && pointsOnly.test(named) ? titleOfUrl(listed.url) : named.replace(/^["“]([^"”]+)["”]$/, '$1')
  return {
    ...listed,
    kind: 'resource',
    key: `resource:${listed.url ?? `${type}:${title.toLowerCase()}`}`,
    title,
    type,
    author: listed.author ?? author,
    year: year ? Number(year) : undefined,
    description,
    tags: tags.filter((tag) => !kindNamed(tag) && !vague.test(tag)),
  }
}

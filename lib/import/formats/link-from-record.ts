import { findYear } from '#lib/import/find-dates-and-times'
import type { ReaderContext } from '#lib/import/planned-item-types'
import { t } from '#lib/translation/t'
import { type ListedLink, resourceKindOfHeading } from './link-to-resource.ts'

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

/** Builds a link from a record's fields, whose names must be in lower case. */
export function linkFromFields(fields: ReadonlyMap<string, unknown>): Omit<ListedLink, 'file' | 'line'> {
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
    title,
    url: addresses.find((text) => /^https?:/i.test(text)) ?? addresses[0],
    description,
    author: texts(linkFields.author)[0],
    year: findYear(String(fields.get('year') ?? '')),
    type: texts(linkFields.kind).map(resourceKindOfHeading).find(Boolean),
    tags: texts(linkFields.tags)
      // Instapaper writes a JSON list into its CSV.
      .flatMap((tags) =>
        (tags.startsWith('[') ? tags.replace(/[[\]"]/g, '') : tags).split(isPinboard ? /[\s,]+/ : /[,|;]/),
      )
      .map((tag) => tag.trim())
      .filter(Boolean),
    folder: texts(['folder'])[0],
    status: isPrivate ? 'draft' : undefined,
  }
}

export function warnOfIgnoredFields(names: Iterable<string>, warn: ReaderContext['warn']): void {
  const others = [...names].filter((name) => name && !knownFieldNames.has(name))
  if (others.length > 0)
    warn(
      null,
      t('A resource has no place for these fields, so we left them out: {fields}.', {
        fields: others.slice(0, 12).join(', '),
      }),
    )
}

import { describePattern, patternOf } from '#domains/events/recurrence/rules'
import type { ListName, Lists, RecordOf, SiteRecord } from '#domains/export/community/schema'
import { dayInWords } from '#domains/export/community/view-static-pages'
import type { ExportRow, ItemKind, Origin, Problem } from '#domains/import/planned-item-types'
import { textLabels } from '#domains/import/view'
import { publicProviderMessage, sortMemberDomains } from '#domains/site/rules-public-providers'
import { isMembersOnly } from '#domains/site/view'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { type CommunityPlan, importKeyOf } from './view.ts'

const statusWords = perLanguage(() => ({ draft: t('Draft'), cancelled: t('Canceled'), published: null }))

const previewRow = (kind: ItemKind, key: string, title: string, ...details: (string | null | false)[]) => ({
  kind,
  key,
  title,
  detail: details.filter(Boolean).join(' · '),
})

/** The rows that the import preview shows for an export. Topics appear only if open, on a board that hasn't started. */
export function previewRowsOf(
  site: SiteRecord | null,
  lists: Lists,
  originOf: (list: ListName | 'site', at: number) => Origin,
): ExportRow[] {
  const withNotes = new Set(lists.notes.map(({ eventId }) => eventId))
  const ahead = new Set(lists.boards.filter(({ stage }) => stage === 'before').map(({ eventId }) => eventId))
  const rows = <Name extends ListName>(
    name: Name,
    rowOf: (record: RecordOf<Name>) => Omit<ExportRow, keyof Origin> | null,
  ) =>
    lists[name].flatMap((record, at) => {
      const made = rowOf(record)
      return made ? { ...made, ...originOf(name, at) } : []
    })
  const settings = site && previewRow('text', importKeyOf.site, t('Name, logo, and settings'), site.name)
  return [
    ...(settings ? [{ ...settings, ...originOf('site', 0) }] : []),
    ...rows('texts', (text) => previewRow('text', importKeyOf.text(text), textLabels()[text.key])),
    ...rows('series', (series) =>
      previewRow('series', importKeyOf.series(series), series.title, describePattern(patternOf(series.rule))),
    ),
    ...rows('events', ({ id, title, date, status }) => {
      const hasNotes = withNotes.has(id)
      const details = [dayInWords(date), hasNotes && t('With notes'), statusWords()[status]]
      return { ...previewRow('event', importKeyOf.event({ id }), title, ...details), hasNotes }
    }),
    ...rows('topics', (topic) =>
      ahead.has(topic.eventId) && topic.status === 'open'
        ? previewRow('topic', importKeyOf.topic(topic), topic.title)
        : null,
    ),
    ...rows('resources', (resource) =>
      previewRow('resource', importKeyOf.resource(resource), resource.title, resource.url),
    ),
    ...rows('pages', (page) =>
      previewRow('entry', importKeyOf.page(page), page.title, dayInWords(page.day), statusWords()[page.status]),
    ),
    ...rows('tags', (tag) => previewRow('tag', importKeyOf.tag(tag), tag.name)),
  ]
}

export function emailsIn({ people, subscribers }: Lists): Set<string> {
  return new Set([...people, ...subscribers].map(({ email }) => email))
}

export function withoutPeople(lists: Lists, emails: ReadonlySet<string>): Lists {
  const stays = (record: object) => !('email' in record && emails.has(String(record.email)))
  return Object.fromEntries(Object.entries(lists).map(([name, records]) => [name, records.filter(stays)])) as Lists
}

/**
 * Builds the warnings about an export's people, such as who becomes an organizer. `retired` is the number of people
 * left out because they deleted their account or changed their address on this site.
 */
export function peopleWarningsOf(lists: Lists, retired: number, file: string): Problem[] {
  const { size } = emailsIn(lists)
  const organizers = lists.people.filter(({ role }) => role === 'organizer').map(({ email }) => email)
  return [
    size > 0 &&
      t('This also brings {count, plural, one {# person} other {# people}}, with their RSVPs and subscriptions.', {
        count: size,
      }),
    retired > 0 &&
      t(
        'We leave out {count, plural, one {# person} other {# people}} who deleted their data or changed their address here.',
        { count: retired },
      ),
    organizers.length > 0 &&
      t('Unless they have an account here, these become organizers: {emails}.', { emails: organizers.join(', ') }),
  ].flatMap((message) => (message ? { file, line: null, message } : []))
}

export const isMembersOnlyExport = ({ site }: CommunityPlan): boolean => site !== null && isMembersOnly(site)

/** Says who may join once these settings are the site's. */
export function domainWarningsOf(site: SiteRecord | null, file: string): Problem[] {
  const { admitted, ignored } = sortMemberDomains(site?.memberDomains)

  return [
    admitted.length > 0 && t('Anyone with an email address at {domains} can join.', { domains: admitted.join(', ') }),
    ...ignored.map(publicProviderMessage),
  ].flatMap((message) => (message ? { file, line: null, message } : []))
}

/** The unique keys of each list in an export. The fields of a compound key are separated by spaces. */
// Not translated: field names.
const uniqueKeys: [ListName, string][] = [
  ['people', 'email'],
  ['subscribers', 'email'],
  ['subscribers', 'id'],
  ['series', 'id'],
  ['events', 'id'],
  ['events', 'slug'],
  ['events', 'seriesId seriesDate'],
  ['notes', 'eventId'],
  ['rsvps', 'id'],
  ['rsvps', 'eventId email'],
  ['boards', 'eventId'],
  ['topics', 'eventId id'],
  ['topics', 'eventId position'],
  ['board-notes', 'eventId id'],
  ['board-notes', 'eventId position'],
  ['resources', 'id'],
  ['resources', 'slug'],
  ['pages', 'id'],
  ['pages', 'slug'],
]

/** The foreign keys: `fields` in the lists `from` must match the fields `by` of a record in the list `to`. */
// Not translated: field names.
const foreignKeys: [from: ListName[], fields: string, to: ListName, by: string][] = [
  [['series', 'events'], 'coverId', 'pictures', 'id'],
  [['events'], 'readingResourceId', 'resources', 'id'],
  [['events'], 'readingEntryId', 'pages', 'id'],
  [['venues'], 'photoId', 'pictures', 'id'],
  [['events', 'regulars', 'stopped-series'], 'seriesId', 'series', 'id'],
  [['notes', 'rsvps', 'invitations', 'walk-ins', 'moderators', 'roles', 'boards'], 'eventId', 'events', 'id'],
  [['regulars', 'rsvps', 'moderators', 'roles'], 'email', 'people', 'email'],
  [['topics', 'board-notes'], 'eventId', 'boards', 'eventId'],
  [['topics'], 'eventId mergedInto', 'topics', 'eventId id'],
  [['board-notes'], 'eventId topicId', 'topics', 'eventId id'],
]

/** Finds the first duplicate record or broken reference; null if the lists are consistent. */
export function findIntegrityError(lists: Lists): { list: ListName; at: number; cause: string } | null {
  const valuesOf = (list: ListName, fields: string) =>
    lists[list].map((record: Record<string, unknown>) => {
      const values = fields.split(' ').map((field) => record[field])
      return values.includes(null) ? null : values.join(' ')
    })
  const last = (fields: string) => fields.split(' ').at(-1) ?? ''
  for (const [list, fields] of uniqueKeys) {
    const seen = new Set<string>()
    const at = valuesOf(list, fields).findIndex((value) => value !== null && seen.size === seen.add(value).size)
    if (at >= 0) return { list, at, cause: t('An earlier record has the same “{field}”.', { field: last(fields) }) }
  }
  for (const [from, fields, to, by] of foreignKeys) {
    const known = new Set([null, ...valuesOf(to, by)])
    for (const list of from) {
      const at = valuesOf(list, fields).findIndex((value) => !known.has(value))
      if (at >= 0)
        return { list, at, cause: t('Its “{field}” is not in {list}.json.', { field: last(fields), list: to }) }
    }
  }
  return null
}

/**
 * Makes slugs unique by appending the start of the record's id to each one that is taken. Old records can have the slug
 * `.` or `..`, which no browser can request, so those get the suffix too.
 */
export function withUniqueSlugs<Named extends { id: string; slug: string }>(
  records: readonly Named[],
  taken: ReadonlySet<string>,
): Named[] {
  return records.map((record) =>
    taken.has(record.slug) || /^\.\.?$/.test(record.slug)
      ? { ...record, slug: `${[...record.slug].slice(0, 70).join('').replace(/-$/, '')}-${record.id.slice(0, 8)}` }
      : record,
  )
}

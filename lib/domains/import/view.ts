import type { z } from 'zod'
import { perLanguage } from '#lib/language'
import { formatNumber, joinWithAnd } from '#lib/text/wording'
import { t, tIn } from '#lib/translation/t'
import type { ItemKind, Meaning, Origin, Outcome, PlannedText, TextKind } from './planned-item-types.ts'
import type { importReport } from './schema-report.ts'

export const maxRows = 50_000
/** The largest upload. Even in base64, it fits the body limit of the reverse proxies in lib/cli/deploy. */
export const maxBytes = 20_000_000
export const tooManyRows = () => t('This list has more than 50,000 rows. Split it, and import each part.')
export const tooManyBytes = () =>
  t(
    'This file is over 20 MB. Take out what you don’t need, or split it. Import a larger ZIP, such as an export, on the command line.',
  )
export const saveAsAdvice = () =>
  t('Save a list of people or links as CSV in UTF-8, and a text as Markdown or plain text.')
export const unsupportedFormatMessage = () => `${t('We can’t read this kind of file.')} ${saveAsAdvice()}`

/** The limits of one import. */
export const limits = {
  /** The most files in a folder or archive. `unpackedBytes` limits their total size, and `fileBytes` each file's. */
  files: 20_000,
  unpackedBytes: 500_000_000,
  fileBytes: 50_000_000,
  /** The total size of all text files. `markdownBytes` limits one Markdown file. */
  textBytes: 50_000_000,
  markdownBytes: 5_000_000,
  /** The size limit of an HTML file. It is lower than for Markdown, since parsing HTML blocks other requests. */
  htmlBytes: 1_000_000,
  /** The most lines in one file. */
  lines: 1_500_000,
  /** The most remarks about all files. */
  problems: 100_000,
  /** The most dates that one recurring event may have. */
  dates: 2000,
  /** The longest event description and the longest text, in characters, as in the site's forms. */
  summary: 4000,
  text: 40_000,
  items: { text: 1000, event: 10_000, series: 1000, resource: 50_000, entry: 10_000, tag: 10_000, topic: 1000 },
} as const

/** How many upcoming events an imported series keeps scheduled. */
export const seriesEventsAhead = 3

export const textKindLabels = perLanguage(
  (): Record<TextKind, string> => ({
    community: t('About the community'),
    notes: t('Event with notes'),
    links: t('List of links'),
    page: t('Library page'),
    topic: t('Topic page'),
  }),
)

/** The kinds of items, in the order of the preview. */
export const itemKinds: ItemKind[] = ['text', 'series', 'event', 'entry', 'resource', 'tag', 'topic']

export const textLabels = perLanguage(
  (): Record<PlannedText['field'], string> => ({
    name: t('Name'),
    about: t('About'),
    frequency: t('How often you meet'),
    format: t('Format'),
    topics: t('Popular topics'),
    problems: t('Problems'),
    credits: t('Who runs this'),
    call: t('Call for help'),
    conduct: t('Code of conduct'),
    privacy: t('Privacy'),
    imprint: t('Imprint'),
  }),
)

/** The fields that a column can hold. If there is a `lastName` column, `name` is the first name. */
export const columnKinds = ['email', 'name', 'lastName'] as const
export type ColumnKind = (typeof columnKinds)[number]

export type Columns = Report['columns']
export type ColumnChoice = { [K in ColumnKind]?: number | undefined }

export const columnLabels = perLanguage(
  (): Record<ColumnKind, string> => ({
    email: t('Email address'),
    name: t('Name'),
    lastName: t('Last name'),
  }),
)

/** The meaning that an organizer gave to a value. Without `value`, it is the answer for the whole column. */
export type StatusDecision = { column: number; value?: string | undefined; means: Meaning }

/** The value that stands for all dates in a column. */
export const anyDate = '(date)'

export const maxStatusValueLength = 200

/** A column that holds neither names nor addresses, and so needs an answer. */
export type StatusColumn = Report['statusColumns'][number]
export type StatusValue = StatusColumn['values'][number]

/** A column's header, or its number if it has none. */
export function columnLabelOf({ header, column }: Pick<StatusColumn, 'header' | 'column'>): string {
  return header || t('Column {column}', { column })
}

export function statusValueLabel(value: string): string {
  if (value === '') return tIn('cell', 'Empty')
  return value === anyDate ? t('A date') : `“${value}”`
}

export const outcomeLabels = perLanguage(
  (): Record<Outcome, string> => ({
    new: t('New'),
    known: t('Already here'),
    repeated: t('Repeated'),
    excluded: t('Left out'),
    unusable: t('Unusable'),
  }),
)

/** An item that was imported before is skipped, although it may have been deleted since. */
export function itemOutcomeLabel(outcome: Outcome): string {
  return outcome === 'known' ? t('Already here, or imported before') : outcomeLabels()[outcome]
}

/** The most entries that a report lists: rows per outcome, items per kind and outcome, and files. */
export const maxListedRows = 500

/** What an import did, or would do. */
export type Report = z.infer<typeof importReport>
export type SetRow = Report['sets'][number]
export type ReportRow = Report['rows'][number]
export type ReportItem = Report['items'][number]
export type ReportText = NonNullable<ReportItem['texts']>[number]

/** How many of the new people or items have been written; with `reading`, how many files have been read. */
export type Progress = { done: number; total: number; reading?: true }
export type OnProgress = (progress: Progress) => void

/** The media type of a response that streams progress: one JSON value per line. */
export const progressType = 'application/x-ndjson'

export function formatPeopleCount(count: number): string {
  return t('{count, plural, one {# person} other {# people}}', { count })
}

export function formatItemCount(count: number, kind: ItemKind): string {
  return {
    text: t('{count, plural, one {# site text} other {# site texts}}', { count }),
    series: t('{count, plural, one {# series} other {# series}}', { count }),
    event: t('{count, plural, one {# event} other {# events}}', { count }),
    entry: t('{count, plural, one {# page} other {# pages}}', { count }),
    resource: t('{count, plural, one {# resource} other {# resources}}', { count }),
    tag: t('{count, plural, one {# tag} other {# tags}}', { count }),
    topic: t('{count, plural, one {# topic} other {# topics}}', { count }),
  }[kind]
}

/** Formats counts like "3 events, 1 page, and 12 resources"; empty if all are zero. */
export function formatAddedCounts(added: Report['added']): string {
  return joinWithAnd(itemKinds.filter((kind) => added[kind] > 0).map((kind) => formatItemCount(added[kind], kind)))
}

export function formatFileAndLine({ file, line }: Origin): string {
  return line === null ? file : file ? t('{file}, line {line}', { file, line }) : t('Line {line}', { line })
}

export function formatMegabytes(bytes: number): string {
  return t('{size} MB', { size: formatNumber(bytes / 1_000_000) })
}

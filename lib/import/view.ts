import { counted, withAnd } from '../wording.ts'
import type { ItemKind, Outcome, PlannedText, Problem, Question } from './model.ts'
import type { StatusColumn } from './people/view.ts'

export const mostRows = 50_000
/** In base64, this still passes the proxies in lib/cli/deploy. */
export const mostBytes = 20_000_000
export const tooManyRows = 'This list has more than 50,000 rows. Split it, and import each part.'
export const tooManyBytes =
  'This file is over 20 MB. Take out what you don’t need, or split it. Import a larger ZIP, such as an export, on the command line.'
export const saveAs = 'Save a list of people or links as CSV in UTF-8, and a text as Markdown or plain text.'
export const otherFormat = `We can’t read this kind of file. ${saveAs}`

/** The limits of one import. */
export const limits = {
  /** Of a folder or an archive. */
  files: 20_000,
  unpackedBytes: 500_000_000,
  fileBytes: 50_000_000,
  /** Of all text that is read, and of one Markdown file. */
  textBytes: 50_000_000,
  markdownBytes: 5_000_000,
  /** HTML is parsed in one go, while other requests wait. */
  htmlBytes: 1_000_000,
  /** Of one event that repeats. */
  dates: 2000,
  /** Characters, as in the site's forms. */
  summary: 4000,
  text: 40_000,
  items: { text: 1000, event: 10_000, series: 1000, resource: 50_000, entry: 10_000, tag: 10_000, topic: 1000 },
} as const

/** How many upcoming events an imported series keeps. */
export const seriesAhead = 3

/** What Markdown or plain text can be read as. */
export const textKinds = ['community', 'notes', 'links', 'page', 'topic'] as const
export type TextKind = (typeof textKinds)[number]

export const textKindLabels: Record<TextKind, string> = {
  community: 'About the community',
  notes: 'Event with notes',
  links: 'List of links',
  page: 'Library page',
  topic: 'Topic page',
}

/** The kinds of items, in the order of the preview. */
export const kindNames: Record<ItemKind, { one: string; many: string }> = {
  text: { one: 'site text', many: 'site texts' },
  series: { one: 'series', many: 'series' },
  event: { one: 'event', many: 'events' },
  entry: { one: 'page', many: 'pages' },
  resource: { one: 'resource', many: 'resources' },
  tag: { one: 'tag', many: 'tags' },
  topic: { one: 'topic', many: 'topics' },
}
export const itemKinds = Object.keys(kindNames) as ItemKind[]

export const textLabels: Record<PlannedText['field'], string> = {
  name: 'Name',
  about: 'About',
  frequency: 'How often you meet',
  format: 'Format',
  topics: 'Popular topics',
  problems: 'Problems',
  credits: 'Who runs this',
  call: 'Call for help',
  conduct: 'Code of conduct',
  privacy: 'Privacy',
  imprint: 'Imprint',
}

/** In each remark on a link that the option `replaceLinks` would change. */
export const oldLinkWords = 'still sends people to the'

/** What a column can hold. With `lastName`, `name` is the first name. */
export const columnKinds = ['email', 'name', 'lastName', 'status'] as const
export type ColumnKind = (typeof columnKinds)[number]

/** The number of each column, from 1; 0 if there is none. */
export type Columns = Record<ColumnKind, number>
export type ColumnChoice = { [K in ColumnKind]?: number | undefined }

export const columnLabels: Record<ColumnKind, string> = {
  email: 'Email address',
  name: 'Name',
  lastName: 'Last name',
  status: 'Status',
}

export const outcomeLabels: Record<Outcome, string> = {
  new: 'New',
  known: 'Already here',
  repeated: 'Repeated',
  excluded: 'Left out',
  unusable: 'Unusable',
}

export type ReportRow = { line: number; email: string; name: string; outcome: Outcome; note: string }

/** A text of an item, in Markdown. In the kind `text`, each line stays a line. */
export type ReportText = { label: string; markdown: string; kind: 'text' | 'article' }

/** Something other than a person. `detail` is its date, its address or the like, and `note` explains its outcome. */
export type ReportItem = Omit<Problem, 'message'> & {
  key: string
  kind: ItemKind
  title: string
  detail: string
  outcome: Outcome
  note: string
  /** What people will read of a new item. */
  texts?: ReportText[] | undefined
}

/** What the files hold, whatever the site has. Each counts different things; `entries` are library pages. */
export type Found = Record<'people' | 'events' | 'notes' | 'resources' | 'entries' | 'topics', number>

/** How many rows of each outcome, items of each kind and outcome, and files a report lists. */
export const listedRows = 500

/** What an import did, or would do. */
export type Report = {
  found: Found
  problems: Problem[]
  /** What must be answered before the import. */
  questions: Question[]
  items: ReportItem[]
  /** How many items of each kind are new. */
  added: Record<ItemKind, number>
  /** What each text was read as. */
  files: { file: string; as: TextKind }[]
  /** If there are topics: the upcoming events. The first gets them. */
  boards: { id: string; title: string; date: string }[]
  /** Whether the files are an export of a Quorum site, which says itself what is published. */
  isExport: boolean
  /** Each column's header, or else its first value. Empty for a plain list of addresses. */
  headers: string[]
  columns: Columns
  statusColumns: StatusColumn[]
  /** How many people are left out until someone says what a value means. */
  undecided: number
  counts: Record<Outcome, number>
  rows: ReportRow[]
}

/** How many of the new people or items are written; with `reading`, how many files are read. */
export type Progress = { done: number; total: number; reading?: true }

/** The media type of an answer with progress: one JSON value on each line. */
export const progressType = 'application/x-ndjson'

/** Such as "1 person" or "1,200 people". */
export function peopleCount(count: number): string {
  return counted(count, 'person', 'people')
}

/** Such as "1 page" or "1,200 pages". */
export function itemCount(count: number, kind: ItemKind): string {
  return counted(count, kindNames[kind].one, kindNames[kind].many)
}

/** Such as "3 events, 1 page, and 12 resources"; empty if there is nothing. */
export function addedInWords(added: Report['added']): string {
  return withAnd(itemKinds.filter((kind) => added[kind] > 0).map((kind) => itemCount(added[kind], kind)))
}

/** Such as "notes.md, line 3". */
export function placeOf({ file, line }: Omit<Problem, 'message'>): string {
  return line === null ? file : file ? `${file}, line ${line}` : `Line ${line}`
}

/** Such as "20 MB". */
export function megabytes(bytes: number): string {
  return `${bytes / 1_000_000} MB`
}

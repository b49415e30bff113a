import type { EventMode } from '../events/schema.ts'
import type { Pattern } from '../events/series/rules.ts'
import type { CurveStage } from '../resources/tags/view.ts'
import type { ResourceKind } from '../resources/view.ts'
import type { EntryKind } from '../resources/view-entry.ts'
import type { SiteTextKey } from '../site/view.ts'

// What readers make of files, and what the writer takes. It knows no format and no database.

/** A file of an import. Its path has slashes, and starts below the folder or archive. */
export type SourceFile = { path: string; size: number; read: () => Promise<Buffer> }

/** A place in the files. `line` is null for a whole file. */
export type Origin = { file: string; line: number | null }

/** Something that was left out or changed, and why. */
export type Problem = Origin & { message: string }

export type Link = { label: string; url: string }

/** `key` says what an item is, wherever it was found. An item whose key was imported before is not imported again. */
type Planned<Kind extends string> = Origin & { kind: Kind; key: string; title: string }

/** One of the site's texts, or a setting that is a text. */
export type PlannedText = Planned<'text'> & {
  field: SiteTextKey | 'name' | 'frequency' | 'topics'
  text: string
}

/** What an event and a series have in common. */
export type Gathering = {
  summary: string
  timeZone: string
  /** Missing if the file doesn't say. */
  mode?: EventMode | undefined
  place?: string | undefined
  joinUrl?: string | undefined
  joinDetails?: string | undefined
}

export type PlannedEvent = Planned<'event'> &
  Gathering & {
    date: string
    startTime?: string | undefined
    endTime?: string | undefined
    links: Link[]
    /** A calendar tells events of one day apart. Other files often describe an event that is known under another title. */
    fromCalendar?: boolean
    /** Markdown. */
    notes?: string | undefined
    /** Its notes become a draft, even if the event is published. */
    notesHeld?: boolean
    /** The file says that it is canceled, or a draft. */
    status?: 'cancelled' | 'draft' | undefined
    /** Its series' key, and its day by that series' rule. */
    series?: { key: string; date: string } | undefined
  }

/** A series that goes on. Its dates so far, and the next few, are events of their own. */
export type PlannedSeries = Planned<'series'> &
  Gathering & { pattern: Pattern; from: string; startTime: string; endTime: string; skipped: string[] }

export type PlannedResource = Planned<'resource'> & {
  /** Without it, the URL decides. */
  type?: ResourceKind | undefined
  url?: string | undefined
  author?: string | undefined
  year?: number | undefined
  description: string
  tags: string[]
  /** With a status, it waits under Suggestions and isn't public. `draft` means that its file calls it private. */
  status?: 'suggested' | 'draft' | undefined
}

/** A page of the library. Without a `day`, it gets the day of the import. */
export type PlannedEntry = Planned<'entry'> & {
  type: EntryKind
  description: string
  author?: string | undefined
  day?: string | undefined
  markdown: string
  /** Other titles that `[[links]]` use for it. */
  aliases: string[]
  sources: { label: string; url: string | null }[]
  ideas: string[]
  tags: string[]
  status?: 'draft' | undefined
}

/** A tag with its definition. The title is the tag. */
export type PlannedTag = Planned<'tag'> & {
  definition: string
  source: string | null
  stage: CurveStage | null
}

/** A topic for a board. */
export type PlannedTopic = Planned<'topic'> & { details: string; votes: number; list: string }

export type Item =
  | PlannedText
  | PlannedEvent
  | PlannedSeries
  | PlannedResource
  | PlannedEntry
  | PlannedTag
  | PlannedTopic

export type ItemKind = Item['kind']

/** A row of the preview for something that this site's export holds. */
export type Exported = Planned<ItemKind> & { date?: string | undefined; hasNotes?: boolean | undefined }

/** The files that someone chose. `name` is that of the folder or archive, and null for a single file. */
export type Source = { name: string | null; files: SourceFile[]; vaults: string[]; problems: Problem[] }

/** What the files leave open, and where it first matters. */
export type Question = Problem & { name: 'dates' | 'timeZone' }

/** What a reader knows besides its file, and where it reports. */
export type Reading = {
  file: string
  /** The name of the folder or archive that was imported. */
  root: string
  inVault: boolean
  now: Date
  /** Null if no one knows whether 02-03-2024 is in March. */
  dayFirst: boolean | null
  /** The zone for times without one. If it's only a guess, a format reader that needs it asks the organizer. */
  timeZone: string
  /** The path of the file that a link in this file leads to; null if it's not part of the import. */
  find: (target: string) => string | null
  warn: (line: number | null, message: string) => void
  /** Keeps all of the file from the public. The reason follows the words “This file”. */
  markPrivate: (reason: string) => void
  /** Does nothing if the answer is known. */
  ask: (name: Question['name'], line: number | null, example: string) => void
}

/** Where an item stands: whether it's imported, and why not. */
export type Verdict<T = Item> = { item: T; outcome: Outcome; note: string }

/** What becomes of a row. Only `new` ones are imported. */
export const outcomes = ['new', 'known', 'repeated', 'excluded', 'unusable'] as const
export type Outcome = (typeof outcomes)[number]

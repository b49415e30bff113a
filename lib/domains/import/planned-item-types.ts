import type { Pattern } from '#domains/events/recurrence/rules'
import type { EventMode } from '#domains/events/schema'
import type { ResourceKind } from '#domains/resources/library/view'
import type { EntryKind } from '#domains/resources/library/view-library-page'
import type { CurveStage } from '#domains/resources/tags/view'
import type { SiteTextKey } from '#domains/site/view'

// The types that format readers produce and the import writes. They depend on no file format and no database.

/** A file of an import. Its path uses forward slashes, and is relative to the folder or archive. */
export type SourceFile = { path: string; size: number; read: () => Promise<Buffer> }

/** A place in the files. `line` is null for a whole file. */
export type Origin = { file: string; line: number | null }

/** Something that was left out or changed, and why. */
export type Problem = Origin & {
  message: string
  /** The title of the item that it is about. */
  about?: string
  /**
   * `old-link` marks a link that the import option `replaceLinks` would change, and `replaced-link` one that it did.
   * `guests-only` marks the notice that only guests see an event's call details. `refused` marks a file of passwords,
   * of browsing history or in an unknown encoding.
   */
  code?: 'old-link' | 'replaced-link' | 'guests-only' | 'refused'
}

export type Remark = Omit<Problem, keyof Origin>

/** The kinds that a Markdown or plain text file can be read as. */
export const textKinds = ['community', 'notes', 'links', 'page', 'topic'] as const
export type TextKind = (typeof textKinds)[number]

/** The facts of a meeting whose source the organizer can choose. */
export const facts = ['day', 'time', 'title', 'place'] as const
export type Fact = (typeof facts)[number]

export type Link = { label: string; url: string }

/** `key` identifies an item, whichever file it is in. An item whose key was imported before is not imported again. */
type Planned<Kind extends string> = Origin & {
  kind: Kind
  key: string
  title: string
  /** If we made the title: its American English, since keys must not follow the site's language. */
  keyTitle?: string | undefined
}

/** An imported site text, such as About, or a text setting, such as the community's name. */
export type PlannedText = Planned<'text'> & {
  field: SiteTextKey | 'name' | 'frequency' | 'topics'
  text: string
}

/** What an event and a series have in common. */
export type EventDetails = {
  summary: string
  timeZone: string
  /** Whether the event is in person, online or hybrid. It is undefined if the file doesn't say. */
  mode?: EventMode | undefined
  place?: string | undefined
  /** The web addresses that the file gives instead of a place. */
  placeUrls?: string[] | undefined
  joinUrl?: string | undefined
  joinDetails?: string | undefined
}

export type PlannedEvent = Planned<'event'> &
  EventDetails & {
    date: string
    startTime?: string | undefined
    endTime?: string | undefined
    links: Link[]
    /**
     * Whether the event is from a calendar file. Events from other files can be matched with an existing event of the
     * same day even if the titles differ.
     */
    fromCalendar?: boolean
    /** The start as its calendar writes it, if that is in another zone than `timeZone`. */
    convertedFrom?: { zone: string; time: string; repeats: boolean }
    /** The event is a row of a list or table, which may only point to a fuller text about that day. */
    fromRow?: true
    /** The title was generated from the date alone, such as "Meetup on March 2, 2024". */
    hasPlaceholderTitle?: boolean | undefined
    /** Set if the event's file names more than one day for itself. */
    disagreement?: Disagreement | undefined
    /** The meeting's notes, in Markdown. */
    notes?: string | undefined
    /** Whether the event's notes are saved as a draft, even if the event is published. */
    notesHeld?: boolean
    status?: 'cancelled' | 'draft' | undefined
    /** The key of the event's series, and its date according to the recurrence rule, even if it was moved. */
    series?: { key: string; date: string } | undefined
  }

/** An ongoing series. Its past dates and the next few are imported as separate events. */
export type PlannedSeries = Planned<'series'> &
  EventDetails & {
    pattern: Pattern
    from: string
    startTime: string
    endTime: string
    skipped: string[]
    status?: 'draft'
  }

export type PlannedResource = Planned<'resource'> & {
  /** The key that 0.15.0 and earlier stored for it, which also marks it as imported. */
  formerKey?: string | undefined
  /** The kind of resource, such as a book. If it is missing, the kind is guessed from the URL. */
  type?: ResourceKind | undefined
  url?: string | undefined
  author?: string | undefined
  year?: number | undefined
  description: string
  tags: string[]
  /** With a status, the resource becomes a non-public suggestion. `draft` means that it is private or a call's link. */
  status?: 'suggested' | 'draft' | undefined
  /** Its folder of bookmarks, by which suggestions can be approved together. */
  folder?: string | undefined
  /** The line on which the community's README lists it as a book. The first ones can go to “Start here”. */
  readmeBookLine?: number | null | undefined
}

/** A page of the library. Without a `day`, it gets the day of the import. */
export type PlannedEntry = Planned<'entry'> & {
  type: EntryKind
  description: string
  author?: string | undefined
  day?: string | undefined
  markdown: string
  /** Other titles by which `[[links]]` can refer to this page. */
  aliases: string[]
  sources: { label: string; url: string | null }[]
  ideas: string[]
  tags: string[]
  status?: 'draft' | undefined
}

/** A tag with its definition, which is Markdown. The title is the tag. */
type PlannedTag = Planned<'tag'> & {
  definition: string
  source: string | null
  stage: CurveStage | null
}

export type PlannedTopic = Planned<'topic'> & { details: string; votes: number; list: string }

export type Item =
  PlannedText | PlannedEvent | PlannedSeries | PlannedResource | PlannedEntry | PlannedTag | PlannedTopic

export type ItemKind = Item['kind']

/** A preview row for a record in a Quorum export. `detail` is a short description, such as a date or URL. */
export type ExportRow = Planned<ItemKind> & { detail: string; hasNotes?: boolean }

/** `name` is the imported folder's or archive's name, or null for a single file. `vaults` are its Obsidian vaults. */
export type Source = { name: string | null; files: SourceFile[]; vaults: string[]; problems: Problem[] }

/** An ambiguity that the organizer must resolve, and where it first occurs. */
export type Question = Problem & { name: 'dates' | 'timeZone' }

/**
 * A date found in a text. `dates` is empty if no such day exists, and has two entries if day and month can be swapped.
 * With `onlyMonth`, the text names no day, and the date is the first of the month.
 */
export type FoundDate = { text: string; dates: string[]; onlyMonth?: true }

/** A line that may give a fact of a meeting. `source` says where it is, such as `name` or `field:when`. */
export type FactLine = { text: string; line: number | null; source: string; written: FoundDate | null; day: string }

/** The days that a file names for itself. `source` is that of the day that is used. */
export type Disagreement = { file: string; source: string; options: { source: string; day: string }[] }

/** What was decided for a file before it is read. */
export type FileDecision = { [F in Fact]?: FactLine | undefined } & {
  /** The path of its set, such as `_posts/*.md`. */
  set?: string
  kind?: TextKind | undefined
  leftOutBecause?: string
  /** The lines that may name the file's own day. If they differ, the organizer gets the choice. */
  dayLines?: readonly FactLine[]
  /** Another file about the same meeting. The two become one event. */
  sameMeetingAs?: string
  isAnnouncement?: boolean
  /** The headings that the set's files share, and the texts of its attendance boxes, as keys of `labelKeyOf`. */
  labels?: ReadonlySet<string>
  attendees?: ReadonlySet<string> | undefined
}

export type ReaderContext = {
  file: string
  /** The name of the folder or archive that was imported. */
  root: string
  inVault: boolean
  decided: FileDecision
  now: Date
  /** Whether 02-03-2024 has the day first; null if unknown. */
  dayFirst: boolean | null
  /** The time zone for times that name none. It may be a guess, so a reader that relies on it must call `ask`. */
  timeZone: string
  /** The path of the file that a link in this file leads to; null if it's not part of the import. */
  find: (target: string) => string | null
  warn: (line: number | null, message: string) => void
  /** Marks the whole file as private. The reason completes a sentence that begins with “This file”. */
  markPrivate: (reason: string) => void
  /** Asks the organizer for the date order or time zone, unless the answer is already known. */
  ask: (name: Question['name'], line: number | null, example: string) => void
}

/** An item with its outcome, and a note that explains the outcome. */
export type Verdict<T = Item> = {
  item: T
  outcome: Outcome
  note: string
  /** Set on a site text that is skipped only because the site already has its own version. */
  siteHasOwn?: true
}

/** The options that can answer an import's questions. */
export const questionNames = ['dates', 'timeZone', 'columns', 'meanings', 'include'] as const

/** The possible outcomes of a row or item. Only `new` ones are imported. */
export const outcomes = ['new', 'known', 'repeated', 'excluded', 'unusable'] as const
export type Outcome = (typeof outcomes)[number]

/** What a status value can mean. `unconfirmed` people are imported only if the import asks them to confirm. */
export const meanings = ['no', 'unconfirmed', 'to-approve', 'waitlist', 'yes'] as const
export type Meaning = (typeof meanings)[number]

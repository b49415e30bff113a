import type { Root } from 'hast'
import type { EventWithCover } from '#domains/events/pictures/view'
import type { EventView } from '#domains/events/view'
import type { BoardOffer } from '#domains/notes/text/rules-board-offers'
import { filterTextsContainedIn, type Phrase, textOfPhrase } from '#domains/notes/text/rules-text-matching'
import { topicRangesOf } from '#domains/notes/topics/rules'
import { isShownAsTopic } from '#domains/notes/topics/view-group-blocks-by-label'
import type { PictureView } from '#domains/site/pictures/rules'
import { textOf } from '#lib/markdown/excerpt'

export { excerptOf } from '#lib/markdown/excerpt'

export type NotesStatus = 'draft' | 'published'

/** Who reads notes: their editors, also anyone with their link, or everyone. Shared notes have the status `draft`. */
export type NotesVisibility = 'draft' | 'shared' | 'published'

/** The event fields that the notes page shows. Times are ISO strings in UTC. */
export type NotesEvent = Pick<
  EventView,
  | 'id'
  | 'slug'
  | 'title'
  | 'status'
  | 'mode'
  | 'startsAt'
  | 'endsAt'
  | 'overAt'
  | 'timeZone'
  | 'hasTime'
  | 'place'
  | 'links'
>

export type NotesExtras = {
  photos: PictureView[]
  recordingUrl: string | null
  slidesUrl: string | null
  came: number | null
}

/** `items` were hidden or withdrawn on the board, and `joinLinks` lead to the event's call. */
export type Unpublishable = { items: string[]; joinLinks: string[] }

export const listOfUnpublishable = ({ items, joinLinks }: Unpublishable): string[] => [...joinLinks, ...items]

export type NotesView = {
  event: NotesEvent
  covered: EventWithCover
  extras: NotesExtras
  status: NotesStatus
  visibility: NotesVisibility
  /** True if shared notes were opened with their key. Editors can open them without it. */
  hasLink: boolean
  tree: Root
  publishedAt: string | null
  /** True once the event's board is closed. */
  hadClosingRound: boolean
  boardHasTopics: boolean
  mayEdit: boolean
}

export type NotesReaders = { visibility: NotesVisibility; sharedAt: Date | null; publishedAt: Date | null }

/** Changes whenever the notes get other readers, or another link. A correction of their text keeps it. */
export function readersKeyOf({ visibility, sharedAt, publishedAt }: NotesReaders): string {
  return `${visibility}-${(sharedAt ?? publishedAt)?.getTime() ?? 0}`
}

export type StartedNotes = {
  markdown: string
  tree: Root
  status: NotesStatus
  visibility: NotesVisibility
  /** What **Unpublish** and **Stop sharing** send back, so that a stale page is refused. */
  readersKey: string
  revision: number
  updatedAt: string
  extras: NotesExtras
}

/** The notes for their review and editor; `notes` is null if they were not started. */
export type NotesForEditor = {
  event: NotesEvent
  board: 'before' | 'running' | 'closed' | null
  notes: StartedNotes | null
  /** How many people came, as on the event’s page. */
  came: number | null
  /** A recap to post on social media. Null unless the notes are public. */
  recap: string | null
  /** The link to shared notes. Null unless the viewer may publish. */
  sharedUrl: string | null
  mayPublish: boolean
  /** Texts that were hidden, changed or taken back on the board, but are still in the notes. */
  hiddenWords: string[]
  /** What keeps the notes from being shared or published. */
  unpublishable: Unpublishable
  /** Those of `hiddenWords` that stand inside a longer text, which only an editor can judge. */
  partlyQuoted: string[]
  /** Items of the closed board that are missing from the saved notes. */
  missing: BoardOffer[]
  /** Why notes cannot be started now; null if they can. */
  notYet: string | null
  /** The event has started, and its board is still running. */
  waitsForBoard: boolean
  /** The notes wait for the board, and the viewer may close it. Note-takers may not. */
  mayCloseBoard: boolean
}

export function filterPhrasesQuotedInNotes(tree: Root, phrases: readonly Phrase[]): string[] {
  return filterTextsContainedIn(tree.children.map(textOf).join(' '), phrases).map(textOfPhrase)
}

export function topicTitlesOf(tree: Root): string[] {
  return topicRangesOf(tree)
    .filter((topic) => isShownAsTopic(topic, tree))
    .map(({ title }) => title)
}

import type { Root } from 'hast'
import type { EventWithCover } from '#domains/events/pictures/view'
import type { EventStatus } from '#domains/events/rules-status'
import { filterTextsContainedIn, type Phrase } from '#domains/notes/text/rules-text-matching'
import { isElement } from '#domains/notes/topics/view-blocks'
import { isShownAsTopic } from '#domains/notes/topics/view-group-blocks-by-label'
import { type Quote, quoteOfTopic } from '#domains/notes/topics/view-quote'
import type { PictureView } from '#domains/site/pictures/rules'
import { excerptOf, textOf } from '#lib/markdown/excerpt'
import { cutAtWord } from '#lib/text/unicode'

export const meetingsPerPage = 30

/** How many meetings the list of notes shows in full. */
export const meetingsInFull = 3

/** How many events without notes get a card above or between the meetings in full. The others get a row below. */
export const maxWithoutNotes = 3

const maxQuoteLength = 240

type StoredTopic = { title: string; slug: string; firstBlock: number; lastBlock: number }

type Meeting = {
  id: string
  slug: string
  title: string
  status: EventStatus
  startsAt: Date
  timeZone: string
  year: string
  hasNotes: boolean
  /** Whether pages may promise the notes. prisma/sql/notes-coming.sql decides. */
  notesAreComing: boolean
  /** Whether no notes are published, and the board is closed and has topics. */
  hasNotesOnBoard: boolean
  covered: EventWithCover
}

/** `isInFull` marks the latest meetings with notes. */
export type MeetingRow = Meeting & { topics: StoredTopic[]; isInFull: boolean }

/** `photo` is the first of the notes. Without one, the list shows the event's cover. */
export type MeetingDetails = { came: number | null; photo: PictureView | null }

/** `hidden` has the titles and lines that a moderator has hidden on the board. Lists don't quote them. */
export type MeetingNotes = MeetingDetails & { tree: Root; hidden: Phrase[] }

type ListedTopic = { title: string; slug: string; quote: Quote | null }

/**
 * A meeting in the list of notes. Only notes without topics have an `excerpt`. Only a meeting that is shown in full has
 * `details`, and quotes for its topics.
 */
export type ListedMeeting = Meeting & { topics: ListedTopic[]; excerpt: string; details: MeetingDetails | null }

/** A page of the list, latest first. */
export type MeetingsPage = { meetings: ListedMeeting[]; hasOlder: boolean }

/** Whether the list needs more than the titles of topics: for quotes, an excerpt, or to tell a topic from a label. */
export const needsWholeNotes = ({ isInFull, hasNotes, topics }: MeetingRow): boolean =>
  isInFull || (hasNotes && topics.length === 0) || topics.some((topic) => !isShownAsTopic(topic))

/** `notes` must be given if `needsWholeNotes` says so. */
export function toListedMeeting(row: MeetingRow, notes: MeetingNotes | undefined): ListedMeeting {
  const { isInFull, ...meeting } = row
  const inFull = isInFull ? notes : undefined
  const shown = row.topics.filter((topic) => isShownAsTopic(topic, notes?.tree))
  const topics = shown.map((topic) => ({
    title: topic.title,
    slug: topic.slug,
    quote: inFull ? quoteOf(inFull, topic) : null,
  }))

  return {
    ...meeting,
    topics,
    excerpt: notes && topics.length === 0 ? openingWordsOf(notes) : '',
    details: inFull ? { came: inFull.came, photo: inFull.photo } : null,
  }
}

/** Tables and code make no sense in one line, so they count only if the notes have nothing else. */
function openingWordsOf({ tree, hidden }: MeetingNotes): string {
  const children = tree.children.filter((node) => filterTextsContainedIn(textOf(node), hidden).length === 0)
  const prose = children.filter((node) => !isElement(node) || !['table', 'pre'].includes(node.tagName))
  return excerptOf({ ...tree, children: prose }) || excerptOf({ ...tree, children })
}

function quoteOf({ tree, hidden }: MeetingNotes, { firstBlock, lastBlock }: StoredTopic): Quote | null {
  const quote = quoteOfTopic(tree.children.slice(firstBlock + 1, lastBlock + 1), hidden)

  return quote && { ...quote, text: cutAtWord(quote.text, maxQuoteLength) }
}

/** The top of the list has the meetings in full, and a few events that came after one of them. Keeps the order. */
export function splitLatestFromRest(meetings: readonly ListedMeeting[]): Record<'latest' | 'rest', ListedMeeting[]> {
  const lastInFull = meetings.findLastIndex(({ details }) => details !== null)
  const cards =
    lastInFull < 0
      ? meetings.slice(0, 1 + maxWithoutNotes)
      : meetings
          .slice(0, lastInFull)
          .filter(({ details }) => details === null)
          .slice(0, maxWithoutNotes)

  const isLatest = (meeting: ListedMeeting) => meeting.details !== null || cards.includes(meeting)
  return { latest: meetings.filter(isLatest), rest: meetings.filter((meeting) => !isLatest(meeting)) }
}

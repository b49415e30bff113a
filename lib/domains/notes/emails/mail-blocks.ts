import type { Root } from 'hast'
import { findNextPublishedEvent } from '#domains/events/feedback/store'
import { nextEventNameOf, nextEventSentenceOf } from '#domains/events/feedback/view-next-event'
import { inviteGuest, readEventUrlForGuest } from '#domains/events/invitations/mail'
import type { MailBlock, MailLink } from '#domains/mail/render-html-and-text'
import { notesUrlOf } from '#domains/notes/queries-shared-link'
import type { SavedNotes } from '#domains/notes/store'
import { containsAny, type Phrase } from '#domains/notes/text/rules-text-matching'
import { decisionsOf, type Outcome, openActionsForMail, withoutHiddenTopic } from '#domains/notes/topics/view-outcomes'
import { takeawaysWithTopicsOf } from '#domains/notes/topics/view-outline'
import { topicTitlesOf } from '#domains/notes/view'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { cutAtWord } from '#lib/text/unicode'
import { formatEventTime } from '#lib/time/date-format'
import type { HourCycle } from '#lib/time/local-format'
import { t } from '#lib/translation/t'

// What the emails after an event share.

const maxHighlights = 3

/** For decisions and for actions. Gmail truncates emails over 102 KB. */
const maxOutcomes = 20

/** The blocks that say when the next event is. A `guest` whom `inviteGuest` invites gets an RSVP button. */
export async function inviteToNextEvent(
  event: Event,
  hourCycle: HourCycle,
  guest?: { id: string; email: string },
): Promise<MailBlock[]> {
  const next = await findNextPublishedEvent(db(), event.seriesId, event.id)
  if (!next) return []

  const when = formatEventTime({ ...next, hasTime: next.startTime !== null }, hourCycle)
  const text = nextEventSentenceOf(nextEventNameOf(next, event.seriesId), when)
  const button = guest && (await inviteGuest(db(), next, guest))
  if (button) return [{ text }, button]

  const url = await readEventUrlForGuest(db(), next, guest)
  return [{ text, links: [{ label: t('See the next event'), url }] }]
}

/** The first takeaways of the notes, or their first topics if they have no takeaways. */
export function highlightBlocks(tree: Root, hidden: readonly Phrase[]): MailBlock[] {
  const takeaways = mailNotesOf(takeawaysWithTopicsOf(tree, maxHighlights), hidden)
  if (takeaways.length > 0) return [{ heading: t('Takeaways'), notes: takeaways }]

  const topics = topicTitlesOf(tree)
    .filter((title) => !containsAny(title, hidden))
    .slice(0, maxHighlights)
    .map((title) => cutAtWord(title, 300))
  return topics.length > 0 ? [{ heading: t('What we talked about'), notes: topics }] : []
}

/** The decisions and the open actions of the notes. */
export function outcomeBlocks(tree: Root, hidden: readonly Phrase[]): MailBlock[] {
  const notesOf = (outcomes: Outcome[]) => mailNotesOf(outcomes, hidden).slice(0, maxOutcomes)

  return [
    { heading: t('Decided'), notes: notesOf(decisionsOf(tree)) },
    { heading: t('Open actions'), notes: notesOf(openActionsForMail(tree)) },
  ].filter(({ notes }) => notes.length > 0)
}

/** Leaves out what was `hidden` or taken back on the board. */
function mailNotesOf(outcomes: Outcome[], hidden: readonly Phrase[]): string[] {
  return outcomes
    .filter(({ text }) => !containsAny(text, hidden))
    .map((outcome) => questionAndAnswerOf(withoutHiddenTopic(outcome, hidden)))
}

/** Has room for a whole title and note of a board, since an action's owner stands at its end. */
function questionAndAnswerOf({ text, topic }: Outcome): string {
  const answer = cutAtWord(text, 600)
  return topic ? `${cutAtWord(topic, 140)}\n${answer}` : answer
}

/** The links to an event's notes, with this label, and to its recording if there is one. */
export function notesAndRecordingLinks(label: string, event: Event, saved: SavedNotes): MailLink[] {
  const notes = { label, url: notesUrlOf(event, saved) }
  const { recordingUrl } = saved.extras
  return recordingUrl ? [notes, { label: t('Watch the recording'), url: recordingUrl }] : [notes]
}

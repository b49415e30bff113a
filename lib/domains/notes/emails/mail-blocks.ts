import type { Root } from 'hast'
import { findNextPublishedEvent } from '#domains/events/feedback/store'
import { inviteGuest, readEventUrlForGuest } from '#domains/events/invitations/mail'
import type { MailBlock, MailLink } from '#domains/mail/render-html-and-text'
import { takeawaysWithTopicsOf } from '#domains/notes/topics/view-outline'
import { type NotesExtras, topicTitlesOf } from '#domains/notes/view'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { cutAtWord } from '#lib/text/unicode'
import { formatEventTime, type HourCycle } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

// What the emails after an event share.

const maxHighlights = 3

/** The blocks that say when the next event is. A `guest` whom `inviteGuest` invites gets an RSVP button. */
export async function inviteToNextEvent(
  event: Event,
  hourCycle: HourCycle,
  guest?: { id: string; email: string },
): Promise<MailBlock[]> {
  const next = await findNextPublishedEvent(db(), event.seriesId, event.id)
  if (!next) return []
  const text = t('We meet again on {date}.', {
    date: formatEventTime({ ...next, hasTime: next.startTime !== null }, hourCycle),
  })
  const button = guest && (await inviteGuest(db(), next, guest))
  if (button) return [{ text }, button]

  const url = await readEventUrlForGuest(db(), next, guest)
  return [{ text, links: [{ label: t('See the next event'), url }] }]
}

/** The first takeaways of the notes, or their first topics if they have no takeaways. */
export function highlightBlocks(tree: Root): MailBlock[] {
  const takeaways = takeawaysWithTopicsOf(tree, maxHighlights).map(
    ({ text, topic }) =>
      cutAtWord(text, 300) + (topic ? `\n${t('On “{topic}”', { topic: cutAtWord(topic, 100) })}` : ''),
  )
  if (takeaways.length > 0) return [{ heading: t('Takeaways'), notes: takeaways }]

  const topics = topicTitlesOf(tree)
    .slice(0, maxHighlights)
    .map((title) => cutAtWord(title, 300))
  return topics.length > 0 ? [{ heading: t('What we talked about'), notes: topics }] : []
}

/** The links to an event's notes, with this label, and to its recording if there is one. */
export function notesAndRecordingLinks(label: string, { slug }: Event, { recordingUrl }: NotesExtras): MailLink[] {
  const notes = { label, url: env().siteUrl + paths.notes(slug) }
  return recordingUrl ? [notes, { label: t('Watch the recording'), url: recordingUrl }] : [notes]
}

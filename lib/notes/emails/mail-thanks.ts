import type { Root } from 'hast'
import { visitor } from '#lib/auth/actor'
import { makeToken } from '#lib/auth/token'
import { formatEventTime, type HourCycle } from '#lib/date-format'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { countAttendance, hasAttended } from '#lib/events/attendance/store'
import { feedbackExpiry, feedbackTokenScope } from '#lib/events/feedback/schema'
import { findGuestForFeedback, findNextPublishedEvent, markGuestUnthanked } from '#lib/events/feedback/store'
import { inviteGuest, readEventUrlForGuest } from '#lib/events/invitations/mail'
import type { MailTemplates } from '#lib/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, type MailLink, renderMail } from '#lib/mail/render-html-and-text'
import { readEventWithNotes, wereNotesEmailedBefore } from '#lib/notes/store'
import { takeawaysWithTopicsOf } from '#lib/notes/topics/view-outline'
import { type NotesExtras, topicTitlesOf } from '#lib/notes/view'
import { paths } from '#lib/paths'
import { importedListFooter } from '#lib/people/subscriptions/rules'
import { findActiveSubscriptionId } from '#lib/people/subscriptions/store'
import { getSite } from '#lib/site/queries'
import { t } from '#lib/translation/t'
import { cutAtWord } from '#lib/unicode'

const maxHighlights = 3

/** The email blocks that say when the next event is. A `guest` who hasn't answered is invited, with an RSVP button. */
export async function nextEventBlocks(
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
  return topics.length > 0 ? [{ heading: t('Here’s what we talked about:'), notes: topics }] : []
}

/** The links to an event's notes, with this label, and to its recording if there is one. */
export function notesAndRecordingLinks(label: string, { slug }: Event, { recordingUrl }: NotesExtras): MailLink[] {
  const notes = { label, url: env().siteUrl + paths.notes(slug) }
  return recordingUrl ? [notes, { label: t('Watch the recording'), url: recordingUrl }] : [notes]
}

/** The email that thanks a guest and links to the notes. Not sent if the notes were unpublished meanwhile. */
export const thanksMails: Pick<MailTemplates, 'event-thanks'> = {
  'event-thanks': async ({ rsvpId }, to) => {
    const rsvp = await findGuestForFeedback(db(), rsvpId)
    if (!rsvp || rsvp.person.email !== to) return null
    const { event, thankedAt } = rsvp
    const came = await hasAttended(db(), rsvpId)
    const seated = rsvp.status === 'going'
    // People without a seat, such as those on the waitlist, are thanked only if they came.
    if (!seated && !came) return null
    const notes = (await readEventWithNotes(db(), { id: event.id }))?.notes
    if (notes?.status !== 'published' || event.status !== 'published') {
      await markGuestUnthanked(db(), rsvpId)
      return null
    }
    const site = await getSite(visitor)
    const { siteUrl } = env()
    const scope = feedbackTokenScope({ eventId: event.id, email: to })
    const feedback = siteUrl + paths.feedback(makeToken(rsvpId, feedbackExpiry(event.endsAt), scope))
    // If attendance was counted but this guest wasn't recorded, they may still have come, so the email asks them.
    const uncounted = !came && (await countAttendance(db(), event.id)) !== null
    const alreadySent =
      thankedAt !== null && (await wereNotesEmailedBefore(db(), { eventId: event.id, email: to }, thankedAt))
    const nextSteps = [
      ...(await nextEventBlocks(event, site.hourCycle, { id: rsvp.personId, email: to })),
      {
        text: alreadySent ? t('We’ve already sent you the notes.') : t('The notes are on our site.'),
        links: notesAndRecordingLinks(t('Read the notes'), event, notes.extras),
      },
      {
        text: uncounted
          ? t('Were you there? Then tell us whether the hour was worth your time.')
          : t('Was the hour worth your time?'),
        links: [{ label: t('Rate the event'), url: feedback }],
      },
    ]
    const title = isolateBidi(event.title)
    const reason = seated
      ? t('You got this email because you had a seat at this event.')
      : t('You got this email because you came to this event.')
    return renderMail(
      uncounted ? t('Notes: {title}', { title }) : t('Thanks for coming: {title}', { title }),
      site,
      [
        { text: uncounted ? t('Thanks for your RSVP.') : t('Thank you for coming.') },
        ...(alreadySent ? [] : highlightBlocks(notes.tree)),
        ...nextSteps,
        ...((await findActiveSubscriptionId(db(), to))
          ? []
          : [
              {
                text: t('Want to hear about future events?'),
                links: [{ label: t('Email me about new events'), url: feedback }],
              },
            ]),
      ],
      rsvp.importedFrom ? importedListFooter(rsvp.importedFrom) : reason,
    )
  },
}

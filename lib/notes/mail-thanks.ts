import type { Root } from 'hast'
import { visitor } from '#lib/auth/actor'
import { makeToken } from '#lib/auth/token'
import { formatEventTime, type HourCycle } from '#lib/date-format'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { countAttendance, hasAttended } from '#lib/events/check-in/store-attendance'
import { readEventCard } from '#lib/events/mail-parts'
import { feedbackExpiry, feedbackTokenScope } from '#lib/events/schema-feedback'
import { findGuestForFeedback, findNextPublishedEvent, markGuestUnthanked } from '#lib/events/store-feedback'
import type { MailTemplates } from '#lib/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, renderMail } from '#lib/mail/render-html-and-text'
import { textOf } from '#lib/markdown/excerpt'
import { paths } from '#lib/paths'
import { importedListFooter } from '#lib/people/subscriptions/rules'
import { findActiveSubscriptionId } from '#lib/people/subscriptions/store'
import { resolveLinks } from '#lib/resources/mentions/queries'
import { getSite } from '#lib/site/queries'
import { readEventWithNotes, wereNotesEmailedBefore } from './store.ts'
import type { NotesExtras } from './view.ts'

/** The maximum length of the notes in an email, in characters. Gmail truncates emails over 102 KB. */
const maxNotesLength = 8_000

/** The beginning of the notes, up to the last whole paragraph or list that fits. */
function truncateNotes(tree: Root): Root {
  let length = 0
  const fits = tree.children.findIndex((node) => {
    length += textOf(node).length
    return length > maxNotesLength
  })
  return fits === -1 ? tree : { ...tree, children: tree.children.slice(0, fits) }
}

export async function notesMailBlocks(
  event: Event,
  { tree, extras }: { tree: Root; extras: NotesExtras },
  hourCycle: HourCycle,
): Promise<MailBlock[]> {
  const { siteUrl } = env()
  const beginning = truncateNotes(tree)
  const card = await readEventCard(db(), event.id, { hourCycle })
  // Use the notes' link preview picture: it is their first photo, in a format that all email programs support.
  const photo = { url: siteUrl + paths.notesPicture(event.slug), alt: '', width: 1200, height: 630 }
  const next = await findNextPublishedEvent(db(), event.seriesId, event.id)
  return [
    ...(next
      ? [
          {
            text: `We meet again on ${formatEventTime({ ...next, hasTime: next.startTime !== null }, hourCycle)}.`,
            links: [{ label: 'See the next event', url: siteUrl + paths.event(next.slug) }],
          },
        ]
      : []),
    extras.photos.length > 0 ? { ...card, cover: photo } : card,
    { markdown: await resolveLinks(visitor, beginning, { source: `notes:${event.id}` }), siteUrl },
    {
      text: beginning === tree ? 'Want to share the notes?' : 'There’s more.',
      links: [
        {
          label: beginning === tree ? 'Open them on our site' : 'Read all the notes',
          url: siteUrl + paths.notes(event.slug),
        },
      ],
    },
  ]
}

/** The email that thanks a guest, with the notes. Not sent if the notes were unpublished meanwhile. */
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
    // If attendance was counted without checking this guest in, the email asks whether they came: they may have.
    const uncounted = !came && (await countAttendance(db(), event.id)) !== null
    const alreadySent =
      thankedAt !== null && (await wereNotesEmailedBefore(db(), { eventId: event.id, email: to }, thankedAt))
    const aboutNotes = alreadySent ? 'We’ve already sent you the notes.' : 'The notes are below.'
    return renderMail(
      `${uncounted ? 'Notes' : 'Thanks for coming'}: ${isolateBidi(event.title)}`,
      site,
      [
        {
          text: uncounted
            ? `${aboutNotes} Were you there? Then tell us whether the hour was worth your time.`
            : `Thank you for coming. ${aboutNotes} Was the hour worth your time?`,
        },
        { link: { label: 'Rate the event', url: feedback } },
        ...(alreadySent ? [] : await notesMailBlocks(event, notes, site.hourCycle)),
        ...((await findActiveSubscriptionId(db(), to))
          ? []
          : [
              {
                text: 'Want to hear about future events?',
                links: [{ label: 'Email me about new events', url: feedback }],
              },
            ]),
      ],
      rsvp.importedFrom
        ? importedListFooter(rsvp.importedFrom)
        : `You got this email because you ${seated ? 'had a seat at' : 'came to'} this event.`,
    )
  },
}

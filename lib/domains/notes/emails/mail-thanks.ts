import { countAttendance, hasAttended } from '#domains/events/attendance/store'
import { feedbackExpiry, feedbackTokenScope } from '#domains/events/feedback/schema'
import { findGuestForFeedback, hasRated, hasStoppedNotes, markGuestUnthanked } from '#domains/events/feedback/store'
import { readInviteeFooter } from '#domains/events/mail-parts/mail'
import { guestState, isOnWaitlist } from '#domains/events/rules-guest-state'
import type { MailTemplates, RenderedMail } from '#domains/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, renderMail } from '#domains/mail/render-html-and-text'
import { readEventWithNotes, readTakenBackTexts, wereNotesEmailedBefore } from '#domains/notes/store'
import { readHiddenWords } from '#domains/notes/topics/store-read'
import { importedListFooter } from '#domains/people/subscriptions/rules'
import { findActiveSubscriptionId } from '#domains/people/subscriptions/store'
import { getSite } from '#domains/site/queries'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { highlightBlocks, inviteToNextEvent, notesAndRecordingLinks, outcomeBlocks } from './mail-blocks.ts'

/** The email that thanks a guest and links to the notes. Not sent if the notes were unpublished meanwhile. */
export const thanksMails: Pick<MailTemplates, 'event-thanks'> = {
  'event-thanks': async ({ rsvpId }, to) => {
    const rsvp = await findGuestForFeedback(db(), rsvpId)
    if (!rsvp || rsvp.person.email !== to) return null
    const { event, thankedAt } = rsvp
    const came = await hasAttended(db(), rsvpId)
    const seated = rsvp.status === 'going'
    const waited = !came && isOnWaitlist(guestState(rsvp, rsvp.person))
    if (!seated && !came && !waited) return null

    const subscriptionId = await findActiveSubscriptionId(db(), to)
    const isUnwanted = (waited && !subscriptionId) || (await hasStoppedNotes(db(), event.id, to))
    const notes = (await readEventWithNotes(db(), { id: event.id }))?.notes
    if (notes?.status !== 'published' || event.status !== 'published' || isUnwanted) {
      await markGuestUnthanked(db(), rsvpId)
      return null
    }

    const site = await getSite()
    const alreadySent =
      thankedAt !== null && (await wereNotesEmailedBefore(db(), { eventId: event.id, email: to }, thankedAt))
    const hidden = [...(await readHiddenWords(db(), event.id)), ...(await readTakenBackTexts(db(), event.id))]
    const summary = alreadySent ? [] : [...highlightBlocks(notes.tree, hidden), ...outcomeBlocks(notes.tree, hidden)]
    const notesLinks = {
      text: alreadySent ? t('We’ve already sent you the notes.') : t('The notes are on our site.'),
      links: notesAndRecordingLinks(t('Read the notes'), event, notes.extras),
    }

    const nextEvent = await inviteToNextEvent(event, site.hourCycle, { id: rsvp.personId, email: to })
    if (waited && subscriptionId) return waitedInVainMail(event, subscriptionId, [...nextEvent, ...summary, notesLinks])

    const { siteUrl } = env()
    const scope = feedbackTokenScope({ eventId: event.id, email: to })
    const feedback = siteUrl + paths.feedback(makeToken(rsvpId, feedbackExpiry(event.endsAt), scope))
    // If attendance was counted but this guest wasn't recorded, they may still have come, so the email asks them.
    const uncounted = !came && (await countAttendance(db(), event.id)) !== null
    const title = isolateBidi(event.title)
    const reason = seated
      ? t('You got this email because you had a seat at this event.')
      : t('You got this email because you came to this event.')
    return renderMail(
      uncounted ? t('Notes: {title}', { title }) : t('Thanks for coming: {title}', { title }),
      site,
      [
        { text: uncounted ? t('Thanks for your RSVP.') : t('Thank you for coming.') },
        ...summary,
        ...nextEvent,
        notesLinks,
        feedbackBlock(feedback, { uncounted, rated: await hasRated(db(), rsvpId) }),
        ...(subscriptionId
          ? []
          : [
              {
                text: t('Want to hear about future events?'),
                links: [{ label: t('Email me about new events'), url: `${feedback}#next` }],
              },
            ]),
      ],
      rsvp.importedFrom ? importedListFooter(rsvp.importedFrom) : reason,
    )
  },
}

/** What a subscriber who stayed on the waitlist gets in place of the thank-you. */
async function waitedInVainMail(
  event: { title: string },
  subscriptionId: string,
  blocks: MailBlock[],
): Promise<RenderedMail> {
  const { why, block, headers } = await readInviteeFooter(db(), { id: subscriptionId, isSubscriber: true })
  const mail = renderMail(
    t('Notes: {title}', { title: isolateBidi(event.title) }),
    await getSite(),
    [{ text: t('You were on the waitlist, and we’re sorry that you didn’t get a seat.') }, ...blocks, block],
    why,
  )
  return { ...mail, headers }
}

/** Asks for a rating. A guest who gave one still gets the link, since only its page takes comments. */
function feedbackBlock(url: string, { uncounted, rated }: { uncounted: boolean; rated: boolean }): MailBlock {
  if (rated)
    return { text: t('Thanks for your rating.'), links: [{ label: t('Add a comment'), url: `${url}#comment` }] }

  const text = uncounted
    ? t('Were you there? Then tell us whether the hour was worth your time.')
    : t('Was the hour worth your time?')
  return { text, links: [{ label: t('Rate the event'), url }] }
}

import { countAttendance } from '#domains/events/attendance/store'
import { feedbackExpiry, feedbackTokenScope } from '#domains/events/feedback/schema'
import { findGuestForFeedback, hasRated } from '#domains/events/feedback/store'
import { markGuestUnthanked } from '#domains/events/notes-recipients/store'
import { readThankYouCheck } from '#domains/events/notes-recipients/store-thank-you-check'
import type { MailTemplates, RenderedMail } from '#domains/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, type MailLink, renderMail } from '#domains/mail/render-html-and-text'
import { notesUrlOf } from '#domains/notes/queries-shared-link'
import { readEventWithNotes, type SavedNotes, wereNotesEmailedBefore } from '#domains/notes/store'
import { reminderSwitchLink } from '#domains/people/account/queries-reminder-link'
import { importedListFooter } from '#domains/people/subscriptions/rules'
import { findActiveSubscriptionId } from '#domains/people/subscriptions/store'
import { getSite } from '#domains/site/queries'
import { makeToken } from '#lib/auth/token'
import { db, transaction } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { enqueueJob } from '#lib/jobs/queue'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { composeShortNotes, type ShortNotes, shortNotesMail } from './mail-short-notes.ts'

/** The email that thanks a guest and links to the notes. Not sent if they have become private, or wait again, meanwhile. */
export const thanksMails: Pick<MailTemplates, 'event-thanks'> = {
  'event-thanks': async ({ rsvpId }, to) => {
    const rsvp = await findGuestForFeedback(db(), rsvpId)
    if (!rsvp || rsvp.person.email !== to) return null
    const { event, thankedAt } = rsvp

    // Read before the check, so that no link which is made after it gets into the email.
    const notes = (await readEventWithNotes(db(), { id: event.id }))?.notes
    const subscriptionId = await findActiveSubscriptionId(db(), to)
    const check = await readThankYouCheck(db(), rsvp, subscriptionId !== null)
    if (!check) return null

    const { verdict, came, waited } = check
    if (!notes || verdict !== 'send') {
      await (verdict === 'unwanted' ? dropUnwantedThankYou(rsvpId, event.id) : markGuestUnthanked(db(), rsvpId))
      return null
    }

    const alreadySent =
      thankedAt !== null && (await wereNotesEmailedBefore(db(), { eventId: event.id, email: to }, thankedAt))
    const content = await composeShortNotes(event, notes, { guest: { id: rsvp.personId, email: to }, alreadySent })
    const switchLink = reminderSwitchLink(rsvp.person)
    if (waited && subscriptionId)
      return shortNotesMail(event, waitedInVainText(), content, { subscriptionId, switchLink })

    const scope = feedbackTokenScope({ eventId: event.id, email: to })
    const reason = rsvp.status === 'going' ? hadSeatReason() : t('You got this email because you came to this event.')
    return thankYouMail(event, content, {
      feedbackUrl: env().siteUrl + paths.feedback(makeToken(rsvpId, feedbackExpiry(event.endsAt), scope)),
      // If attendance was counted but this guest wasn't recorded, they may still have come, so the email asks them.
      uncounted: !came && (await countAttendance(db(), event.id)) !== null,
      rated: await hasRated(db(), rsvpId),
      isSubscriber: subscriptionId !== null,
      why: rsvp.importedFrom ? importedListFooter(rsvp.importedFrom) : reason,
      switchLink,
    })
  },
}

/** If the guest also requested the notes, that email was left out for the thank-you, and is due again. */
function dropUnwantedThankYou(rsvpId: string, eventId: string): Promise<void> {
  return transaction(async (tx) => {
    await markGuestUnthanked(tx, rsvpId)
    await enqueueJob(tx, 'send-requested-notes', { eventId })
  })
}

const waitedInVainText = () => t('You were on the waitlist, and we’re sorry that you didn’t get a seat.')

const hadSeatReason = () => t('You got this email because you had a seat at this event.')

/** The thank-you for no guest, so it has no personal link, and records no invitation. */
export async function thankYouPreviewMail(event: Event, notes: SavedNotes): Promise<RenderedMail> {
  return thankYouMail(event, await composeShortNotes(event, notes), {
    feedbackUrl: notesUrlOf(event, notes),
    uncounted: false,
    rated: false,
    isSubscriber: false,
    why: hadSeatReason(),
    switchLink: reminderSwitchLink(null),
  })
}

type Reader = {
  feedbackUrl: string
  uncounted: boolean
  rated: boolean
  isSubscriber: boolean
  why: string
  switchLink: MailLink
}

async function thankYouMail(event: Event, content: ShortNotes, reader: Reader): Promise<RenderedMail> {
  const { feedbackUrl, uncounted } = reader
  const title = isolateBidi(event.title)
  const offerToSubscribe = {
    text: t('Want to hear about future events?'),
    links: [{ label: t('Email me about new events'), url: `${feedbackUrl}#next` }],
  }

  return renderMail(
    uncounted ? t('Notes: {title}', { title }) : t('Thanks for coming: {title}', { title }),
    await getSite(),
    [
      { text: uncounted ? t('Thanks for your RSVP.') : t('Thank you for coming.') },
      ...content.summary,
      ...content.nextEvent,
      content.notesLinks,
      feedbackBlock(feedbackUrl, reader),
      ...(reader.isSubscriber ? [] : [offerToSubscribe]),
    ],
    reader.why,
    reader.switchLink,
  )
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

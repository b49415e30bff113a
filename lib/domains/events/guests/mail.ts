import { haveRsvpsClosedSince } from '#domains/events/invitations/rules'
import { eventCard, eventMailSubjectOf, reviewRsvpRequestButton } from '#domains/events/mail-parts/mail'
import { findRsvpRequestForMail } from '#domains/events/rsvp/store'
import { isPublishedAndUpcoming } from '#domains/events/rules-status'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { renderMail } from '#domains/mail/render-html-and-text'
import { importedListFooter } from '#domains/people/subscriptions/rules'
import { hasUnsubscribed } from '#domains/people/subscriptions/store'
import { getSite } from '#domains/site/queries'
import { db } from '#lib/db/client'
import { t } from '#lib/translation/t'

/** Asks someone on an imported list to RSVP, with the organizer's own message. */
export const guestMails: Pick<MailTemplates, 'guest-asked'> = {
  'guest-asked': async ({ requestId, source, message }, to, queuedAt) => {
    const event = (await findRsvpRequestForMail(requestId))?.event
    if (!event || !isPublishedAndUpcoming(event, new Date()) || (await hasUnsubscribed(db(), to))) return null
    if (haveRsvpsClosedSince(event, queuedAt, new Date())) return null

    // The email may have waited for days, and its link must work for as long as it says.
    await db().rsvpRequest.updateMany({ where: { id: requestId, confirmedAt: null }, data: { createdAt: new Date() } })

    const site = await getSite()
    return renderMail(
      eventMailSubjectOf(t('You’re invited'), event),
      site,
      [
        ...message.split(/\n+/).map((text) => ({ text })),
        await eventCard(event, site, false),
        reviewRsvpRequestButton(event, { id: requestId, email: to }),
        { small: t('This link works for 7 days. Not interested? Ignore this email, and nothing happens.') },
      ],
      importedListFooter(source),
    )
  },
}

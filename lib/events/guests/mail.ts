import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { eventCard, eventMailSubjectOf, isOver } from '#lib/events/mail-parts'
import { manageRsvpUrl } from '#lib/events/queries-calendar'
import { findRsvpRequestForMail } from '#lib/events/rsvp/store'
import type { MailTemplates } from '#lib/mail/payload-and-template-types'
import { type MailLink, renderMail } from '#lib/mail/render-html-and-text'
import { importedListFooter } from '#lib/people/subscriptions/rules'
import { hasUnsubscribed } from '#lib/people/subscriptions/store'
import { getSite } from '#lib/site/queries'
import { t } from '#lib/translation/t'

export function reviewRsvpRequestButton(
  event: Event,
  { id, email }: { id: string; email: string },
): { link: MailLink } {
  return {
    link: { label: t('Review and confirm'), url: manageRsvpUrl({ id, event, person: { email }, generation: 0 }) },
  }
}

/** Asks someone on an imported list to RSVP, with the organizer's own message. */
export const guestMails: Pick<MailTemplates, 'guest-asked'> = {
  'guest-asked': async ({ requestId, source, message }, to) => {
    const event = (await findRsvpRequestForMail(requestId))?.event
    if (event?.status !== 'published' || isOver(event) || (await hasUnsubscribed(db(), to))) return null
    const site = await getSite(visitor)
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

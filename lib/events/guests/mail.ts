import { visitor } from '../../auth/actor.ts'
import { db } from '../../db/client.ts'
import type { Event } from '../../db/generated/client.ts'
import type { MailTemplates } from '../../mail/kinds.ts'
import { layMail, type MailLink } from '../../mail/layout.ts'
import { becauseImported } from '../../people/subscriptions/rules.ts'
import { hasUnsubscribed } from '../../people/subscriptions/store.ts'
import { getSite } from '../../site/queries.ts'
import { manageLink } from '../calendar/queries.ts'
import { eventCard, isOver, subjectOf } from '../mail-parts.ts'
import { findRequestForMail } from '../rsvp/store.ts'

/** The button with which an imported guest confirms their RSVP request. */
export function askedButton(event: Event, { id, email }: { id: string; email: string }): { link: MailLink } {
  return { link: { label: 'Review and confirm', url: manageLink({ id, event, person: { email }, generation: 0 }) } }
}

/** Asks someone on an imported list to RSVP, with the organizer's own message. */
export const guestMails: Pick<MailTemplates, 'guest-asked'> = {
  'guest-asked': async ({ requestId, source, message }, to) => {
    const event = (await findRequestForMail(requestId))?.event
    if (event?.status !== 'published' || isOver(event) || (await hasUnsubscribed(db(), to))) return null
    const site = await getSite(visitor)
    return layMail(
      subjectOf('You’re invited', event),
      site,
      [
        ...message.split(/\n+/).map((text) => ({ text })),
        await eventCard(event, site, false),
        askedButton(event, { id: requestId, email: to }),
        { small: 'This link works for 7 days. Not interested? Ignore this email, and nothing happens.' },
      ],
      becauseImported(source),
    )
  },
}

import { visitor } from '../../auth/actor.ts'
import { db } from '../../db/client.ts'
import type { MailTemplates } from '../../mail/kinds.ts'
import { layMail } from '../../mail/layout.ts'
import { becauseImported } from '../../people/subscriptions/rules.ts'
import { hasUnsubscribed } from '../../people/subscriptions/store.ts'
import { getSite } from '../../site/queries.ts'
import { manageLink } from '../calendar/queries.ts'
import { eventCard, isOver, subjectOf } from '../mail-parts.ts'
import { findRequestForMail } from '../rsvp/store.ts'

/** Asks someone on an imported list to RSVP, in an organizer's words. */
export const guestMails: Pick<MailTemplates, 'guest-asked'> = {
  'guest-asked': async ({ requestId, source, message }, to) => {
    const event = (await findRequestForMail(requestId))?.event
    if (event?.status !== 'published' || isOver(event) || (await hasUnsubscribed(db(), to))) return null
    const site = await getSite(visitor)
    const url = manageLink({ id: requestId, event, person: { email: to }, generation: 0 })
    return layMail(
      subjectOf('You’re invited', event),
      site,
      [
        ...message.split(/\n+/).map((text) => ({ text })),
        await eventCard(event, site, false),
        { link: { label: 'Review and confirm', url } },
        { small: 'This link works for 7 days. Not interested? Ignore this email, and nothing happens.' },
      ],
      becauseImported(source),
    )
  },
}

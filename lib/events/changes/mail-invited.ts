import { visitor } from '../../auth/actor.ts'
import { db } from '../../db/client.ts'
import type { MailTemplates } from '../../mail/kinds.ts'
import { layMail } from '../../mail/layout.ts'
import { unsubscribeToken, whySubscribed } from '../../people/subscriptions/queries.ts'
import { getSite } from '../../site/queries.ts'
import { seatButton } from '../announcements/mail.ts'
import { eventCard, forSubscriber, isOver, subjectOf, upcomingLink } from '../mail-parts.ts'
import { findEvent } from '../store.ts'
import { changeWords } from './rules-notices.ts'
import { listInvited } from './store-ties.ts'

const openings = {
  changed: ['Changed', 'We invited you to this event.'],
  cancelled: ['Canceled', 'The event that we invited you to is canceled.'],
  restored: ['Back on', 'The event that we invited you to is back on.'],
} as const

/** The news for someone who was invited. Not sent if they have answered or unsubscribed meanwhile, or it is no longer true. */
export const invitedMails: Pick<MailTemplates, 'invitation-changed'> = {
  'invitation-changed': async ({ eventId, subscriptionId, news, before, note }, to) => {
    const event = await findEvent(eventId)
    if (event?.status !== (news === 'cancelled' ? 'cancelled' : 'published') || isOver(event)) return null
    const [reader] = await listInvited(db(), eventId, subscriptionId)
    if (reader?.email !== to) return null
    const site = await getSite(visitor)
    const changes = before && changeWords(before, event, false, site.hourCycle)
    if (news === 'changed' && !changes) return null
    const [subject, opening] = openings[news]
    const first = changes ? `${opening} ${changes.headline}` : opening
    const { block, headers } = forSubscriber(unsubscribeToken(reader.id))
    const mail = layMail(
      subjectOf(subject, event),
      site,
      [
        { news: [first, ...(changes?.details ?? [])] },
        ...[event.cancelReason, note].flatMap((text) => (text ? { text } : [])),
        await eventCard(event, site, false),
        news === 'cancelled' ? upcomingLink() : seatButton(event, reader),
        block,
      ],
      await whySubscribed(reader.id),
    )
    return { ...mail, headers }
  },
}

import { declineLine, readRsvpButton } from '#domains/events/invitations/mail'
import {
  eventCard,
  eventMailSubjectOf,
  isOver,
  readInviteeFooter,
  reviewRsvpRequestButton,
  upcomingEventsButton,
} from '#domains/events/mail-parts/mail'
import { findEvent } from '#domains/events/store'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { type MailBlock, type MailLink, renderMail } from '#domains/mail/render-html-and-text'
import { importedListFooter } from '#domains/people/subscriptions/rules'
import { getSite } from '#domains/site/queries'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { summarizeChanges } from './rules-change-mail-texts.ts'
import { listInviteesWithoutRsvp } from './store-dependent-records.ts'

const openings = perLanguage(
  () =>
    ({
      changed: [t('Changed'), t('We invited you to this event.')],
      cancelled: [t('Canceled'), t('The event that we invited you to is canceled.')],
      restored: [t('Back on'), t('The event that we invited you to is back on.')],
    }) as const,
)

/** The parts of an email that depend on how its recipient was invited. `last` has a subscriber's unsubscribe link. */
type InviteeParts = {
  button: { link: MailLink }
  decline: MailBlock[]
  last: MailBlock[]
  why: string
  headers?: Record<string, string>
}

/** The RSVP button and footer of an email to an invited person. Null if they weren't invited, or have answered. */
export async function readInviteeButtonAndFooter(event: Event, to: string): Promise<InviteeParts | null> {
  const [invitee] = await listInviteesWithoutRsvp(db(), event.id, to)
  if (!invitee || invitee.getsNoEmails) return null
  if (invitee.askedFrom !== null)
    return {
      button: reviewRsvpRequestButton(event, invitee),
      decline: [],
      last: [],
      why: importedListFooter(invitee.askedFrom),
    }

  const { why, block, headers } = await readInviteeFooter(db(), invitee)
  return {
    button: await readRsvpButton(db(), event, invitee),
    decline: [declineLine(event, invitee)],
    last: [block],
    why,
    headers,
  }
}

/** Tells an invitee about a change, unless they have since answered or unsubscribed, or the email is out of date. */
export const invitedMails: Pick<MailTemplates, 'invitation-changed'> = {
  'invitation-changed': async ({ eventId, news, before }, to) => {
    const event = await findEvent(eventId)
    if (event?.status !== (news === 'cancelled' ? 'cancelled' : 'published') || isOver(event)) return null
    const invitee = await readInviteeButtonAndFooter(event, to)
    if (!invitee) return null
    const site = await getSite()
    const changes = before && summarizeChanges(before, event, false, site.hourCycle)
    if (news === 'changed' && !changes) return null
    const [subject, opening] = openings()[news]
    const first = changes ? `${opening} ${changes.headline}` : opening
    const mail = renderMail(
      eventMailSubjectOf(subject, event),
      site,
      [
        { news: [first, ...(changes?.details ?? [])] },
        ...(event.cancelReason ? [{ text: event.cancelReason }] : []),
        await eventCard(event, site, false),
        ...(news === 'cancelled' ? [upcomingEventsButton()] : [invitee.button, ...invitee.decline]),
        ...invitee.last,
      ],
      invitee.why,
    )
    return { ...mail, ...(invitee.headers && { headers: invitee.headers }) }
  },
}

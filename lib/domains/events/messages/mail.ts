import type { Root } from 'hast'
import { manageRsvpUrl } from '#domains/events/calendar/queries'
import { declineLine, readRsvpButton } from '#domains/events/invitations/mail'
import { haveRsvpsClosedSince, takesNewRsvps } from '#domains/events/invitations/rules'
import { shouldReceiveAnnouncement } from '#domains/events/invitations/store'
import { findInvitee, type Invitee, type Recipient, recordInvitation } from '#domains/events/invitations/store-invitees'
import { readMailTopics } from '#domains/events/invitations/topics'
import {
  eventCard,
  guestTimeZoneOf,
  isOver,
  loadRsvpForMail,
  type RsvpForMail,
  readEventButton,
  readInviteeFooter,
  rsvpFooterReason,
  subscriberFooter,
  type TopicTeaser,
} from '#domains/events/mail-parts/mail'
import { personalMeetingUrlOf } from '#domains/events/meeting-links/meeting-links'
import { isPublicEvent } from '#domains/events/rules-status'
import { findEvent } from '#domains/events/store'
import { hasStoppedSeries } from '#domains/events/store-stopped-series'
import type { MailPayloads, MailTemplates, RenderedMail } from '#domains/mail/payload-and-template-types'
import { type MailBlock, organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { findPersonByEmail } from '#domains/people/person/store'
import { makeUnsubscribeToken } from '#domains/people/subscriptions/queries'
import { hasUnsubscribed } from '#domains/people/subscriptions/store'
import { getSite } from '#domains/site/queries'
import { db } from '#lib/db/client'
import type { Event, GuestMessage } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { renderMarkdown } from '#lib/markdown/render'
import { t } from '#lib/translation/t'
import { findMessage, isStillSubscribed, listRsvpPageMessages } from './store.ts'
import { earlierMessagesTexts } from './view.ts'

type RecipientParts = {
  /** Missing in a preview. */
  to?: string
  why: string
  blocks: MailBlock[]
  zone?: string | null
  headers?: Record<string, string>
  /** The event as this guest attends it, and their personal link to join. */
  attended?: Event
  joinUrl?: string | null
  /** Set if they can be offered a seat. */
  invitee?: Recipient
  /** Whether a preview shows what such a person gets. */
  previewsInvitee?: true
}

type MessagePayload = MailPayloads['guest-message']

/**
 * Loads the recipient-specific parts of a message. Null if the recipient has since canceled, said that they can't make it,
 * unsubscribed, stopped the series or been blocked.
 */
async function readPersonalizedMailParts(
  { rsvpId, subscriptionId, tagged, unanswered, test, published }: MessagePayload,
  to: string,
  event: Event | null,
): Promise<RecipientParts | null> {
  if (test) return { why: organizerFooter(), blocks: [] }

  // Guests and invited people get another email if the event was canceled after this one was queued.
  if ((rsvpId || unanswered) && published && event?.status === 'cancelled') return null
  if (rsvpId) return readGuestParts(rsvpId, to)
  if (event && (await hasStoppedSeries(db(), event.seriesId, to))) return null

  const invitee = event && (await findInvitee(db(), event.id, to))
  if (invitee?.getsNoEmails) return null
  if (invitee?.isUnanswered) return readInviteeParts(invitee)
  if (unanswered) return null

  return subscriptionId ? readSubscriberParts({ id: subscriptionId, email: to }, event) : readMemberParts(to, tagged)
}

async function readGuestParts(rsvpId: string, to: string): Promise<RecipientParts | null> {
  const rsvp = await loadRsvpForMail(rsvpId, to)
  if (!rsvp || rsvp.status === 'cancelled') return null

  const recipient = { why: rsvpFooterReason(rsvp), blocks: [], zone: guestTimeZoneOf(rsvp) }
  if (rsvp.event.status === 'cancelled') return recipient

  const link = { label: t('Change or cancel your RSVP'), url: manageRsvpUrl(rsvp) }
  const joinUrl = rsvp.status === 'going' && !isOver(rsvp.event) ? personalMeetingUrlOf(rsvp) : null
  return { ...recipient, attended: rsvp.event, joinUrl, blocks: [{ text: t('Can’t make it?'), links: [link] }] }
}

async function readInviteeParts(invitee: Invitee): Promise<RecipientParts> {
  const { why, block, headers } = await readInviteeFooter(db(), invitee)
  const zone = (await findPersonByEmail(db(), invitee.email))?.timeZone ?? null

  return { why, blocks: [block], zone, headers, invitee }
}

async function readSubscriberParts(subscriber: Recipient, event: Event | null): Promise<RecipientParts | null> {
  if (!(await isStillSubscribed(subscriber.id, subscriber.email))) return null

  const { why, block, headers } = await readInviteeFooter(db(), { id: subscriber.id, isSubscriber: true })
  const lacksRsvp = event && (await shouldReceiveAnnouncement(event.id, subscriber))
  return { why, blocks: [block], headers, ...(lacksRsvp && { invitee: subscriber }) }
}

/** For someone who has a tag, or came last time. */
async function readMemberParts(to: string, isTagged = false): Promise<RecipientParts | null> {
  const person = await findPersonByEmail(db(), to)
  if (!person || person.removedAt || (await hasUnsubscribed(db(), to))) return null

  const { block, headers } = subscriberFooter(makeUnsubscribeToken(person.id))
  const why = isTagged
    ? t('You got this email because you’re part of our community.')
    : t('You got this email because you came to our last event, or had a seat there.')
  return { why, blocks: [block], zone: person.timeZone, headers }
}

type Message = Pick<GuestMessage, 'subject' | 'audience'> & { tree: Root | GuestMessage['tree'] }

/** The email's button: the RSVP button for someone who can be offered a seat, otherwise one to the event or their seat. */
async function messageButtonsFor(event: Event, { invitee, previewsInvitee, to }: RecipientParts): Promise<MailBlock[]> {
  const offersSeat = (invitee || previewsInvitee) && takesNewRsvps(event, new Date())
  if (!offersSeat) return [await readEventButton(event, to, t('Event details'))]

  return [await readRsvpButton(db(), event, invitee ?? null), declineLine(event, invitee ?? null)]
}

async function messageMail(
  message: Message,
  event: Event | null,
  recipient: RecipientParts,
  teaser: TopicTeaser,
): Promise<RenderedMail> {
  const site = await getSite()
  const listsTopics = event && message.audience.includes('unanswered') && takesNewRsvps(event, new Date())

  const mail = renderMail(
    message.subject,
    site,
    [
      { markdown: message.tree as unknown as Root, siteUrl: env().siteUrl },
      ...(listsTopics ? (await readMailTopics(event, teaser)).blocks : []),
      ...(event
        ? [
            await eventCard(recipient.attended ?? event, site, recipient.joinUrl ?? false, recipient.zone),
            ...(await messageButtonsFor(event, recipient)),
          ]
        : []),
      ...recipient.blocks,
    ],
    recipient.why,
  )
  return recipient.headers ? { ...mail, headers: recipient.headers } : mail
}

/** A message as its author sees it, without personal links. */
export function previewMessageMail(message: Message, event: Event | null, teaser: TopicTeaser): Promise<RenderedMail> {
  const { why, block } = subscriberFooter('preview')
  const recipient: RecipientParts = message.audience.includes('unanswered')
    ? { why, blocks: [block], previewsInvitee: true }
    : { why: event ? rsvpFooterReason() : why, blocks: [] }

  return messageMail(message, event, recipient, teaser)
}

/** Tells a guest who gets a seat that their RSVP page has messages. Empty if it has none. */
export async function earlierMessagesBlocks(rsvp: RsvpForMail): Promise<MailBlock[]> {
  const { length: count } = await listRsvpPageMessages(rsvp)
  if (count === 0) return []

  const { text, label } = earlierMessagesTexts(count)
  return [{ text, links: [{ label, url: `${manageRsvpUrl(rsvp)}#messages` }] }]
}

function renderUnsaved(unsaved: NonNullable<MessagePayload['unsaved']>) {
  const text = renderMarkdown(unsaved.markdown)
  return text.ok ? { ...unsaved, tree: text.value.tree, sendAt: null } : null
}

export const messageMails = (teaser: TopicTeaser): Pick<MailTemplates, 'guest-message'> => ({
  'guest-message': async (payload, to, queuedAt) => {
    const message = payload.unsaved ? renderUnsaved(payload.unsaved) : await findMessage(payload.messageId)
    const event = message?.eventId ? await findEvent(message.eventId) : null
    const recipient = message && (await readPersonalizedMailParts(payload, to, event))
    // Only a test is sent while the event is a draft, because a draft has no public page for the email to link to.
    const hidden = event && !isPublicEvent(event) && !payload.test
    // A message meant for before the event, such as “See you tonight”, is dropped once the event is over.
    const late = event && message?.sendAt && message.sendAt < event.startsAt && isOver(event)
    if (!recipient || hidden || late) return null
    if (event && payload.unanswered && haveRsvpsClosedSince(event, queuedAt, new Date())) return null

    if (event && recipient.invitee && takesNewRsvps(event, new Date()))
      await recordInvitation(db(), event.id, recipient.invitee)
    return messageMail(message, event, { ...recipient, to }, teaser)
  },
})

import { announceEvent } from '#domains/events/invitations/commands'
import { takesNewRsvps } from '#domains/events/invitations/rules'
import { readMailTopics } from '#domains/events/invitations/topics'
import { readEventById } from '#domains/events/lists/store'
import { eventMailSubjectOf, type TopicTeaser } from '#domains/events/mail-parts/mail'
import { noSuchEvent } from '#domains/events/rules'
import { isFull } from '#domains/events/seats-and-waitlist/view'
import { findEvent } from '#domains/events/store'
import type { RenderedMail } from '#domains/mail/payload-and-template-types'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { isId } from '#lib/ids'
import { renderMarkdown } from '#lib/markdown/render'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import { dayMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { saveOrSendMessage } from './commands.ts'
import { previewMessageMail } from './mail.ts'
import { countMessageRecipients } from './store.ts'

// Shortly before an event, Organize offers a ready-made message with its topics, for invited people who haven't answered.

/** How long before the start the message is offered. */
export const topicsMessageLeadMs = 3 * dayMs

const audience = ['unanswered']

/** `topics` has the hashes of the topics that the message would list. */
type TopicsMessageOffer = { event: Event; recipients: number; topics: string }

/** Refuses with the reason why the message isn't offered now. */
async function readTopicsMessageOffer(event: Event, teaser: TopicTeaser): Promise<Result<TopicsMessageOffer>> {
  const notOffered = (reason: string) => fail('conflict', 'not-offered', reason)

  const earlier = await db().guestMessage.count({
    where: { eventId: event.id, audience: { hasSome: audience }, sendAt: { not: null } },
  })
  if (earlier > 0) return notOffered(t('There’s already a message to those who haven’t answered.'))
  if (!isTimeToOffer(event, new Date()))
    return notOffered(t('You can send the topics in the last three days before the event, while RSVPs are open.'))

  const seats = await readEventById(event.id)
  if (seats && isFull(seats)) return notOffered(t('This event is full.'))

  const recipients = await countMessageRecipients(db(), event.id, audience)
  if (recipients === 0) return notOffered(t('No invitation is waiting for an answer.'))

  const { preview } = await readMailTopics(event, teaser)
  if (preview.blocks.length === 0) return notOffered(t('There are no topics to send yet.'))

  return ok({ event, recipients, topics: preview.hashes })
}

function isTimeToOffer(event: Event, now: Date): boolean {
  const msLeft = event.startsAt.getTime() - now.getTime()

  return msLeft > 0 && msLeft <= topicsMessageLeadMs && takesNewRsvps(event, now)
}

function messageTextOf(event: Event): { subject: string; markdown: string } {
  return {
    subject: eventMailSubjectOf(t('The topics so far'), event),
    markdown: t('Here’s what people want to talk about. Will you join us?'),
  }
}

export async function getTopicsMessageOffer(
  actor: Actor,
  id: string,
  teaser: TopicTeaser,
): Promise<Result<TopicsMessageOffer>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can email guests.'))

  const event = isId(id) ? await findEvent(id) : null
  return event ? readTopicsMessageOffer(event, teaser) : noSuchEvent()
}

/** The offer, with a preview of its email. For organizers. */
export async function getTopicsMessage(
  actor: Actor,
  id: string,
  teaser: TopicTeaser,
): Promise<Result<TopicsMessageOffer & { mail: RenderedMail }>> {
  const offer = await getTopicsMessageOffer(actor, id, teaser)
  if (!offer.ok) return offer

  const { subject, markdown } = messageTextOf(offer.value.event)
  const text = renderMarkdown(markdown)
  if (!text.ok) return text

  const withTopics = { ...offer.value.event, inviteTopics: offer.value.topics }
  const mail = await previewMessageMail({ subject, tree: text.value.tree, audience }, withTopics, teaser)
  return ok({ ...offer.value, mail })
}

/** Accepts the topics of the preview, also for reminders, and sends the message. */
export async function sendTopicsMessage(
  actor: Actor,
  { id, topics }: { id: string; topics: string },
  teaser: TopicTeaser,
): Promise<Result<{ messageId: string }>> {
  const offer = await getTopicsMessageOffer(actor, id, teaser)
  if (!offer.ok) return offer

  const { blocks } = await readMailTopics({ id, inviteTopics: topics }, teaser)
  if (blocks.length === 0)
    return fail('conflict', 'topics-changed', t('These topics have changed. Reload the preview, and try again.'))

  const accepted = await announceEvent(actor, id, { action: 'save', topics })
  if (!accepted.ok) return accepted

  // The message gets its event's id, so that two presses at the same time send it once.
  const message = { id, eventId: id, revision: 0, ...messageTextOf(offer.value.event) }
  const groups = { going: false, waitlist: false, last: false, subscribers: false, unanswered: true }
  const sent = await saveOrSendMessage(actor, { ...message, ...groups, intent: 'send' })
  return sent.ok ? ok({ messageId: id }) : sent
}

import type { Root } from 'hast'
import { getEventMailForecast } from '#domains/events/invitations/queries-forecast'
import type { TopicTeaser } from '#domains/events/mail-parts/mail'
import { mayEditEvents } from '#domains/events/policy'
import { noSuchEvent } from '#domains/events/rules'
import { isPublicEvent, isPublishedAndUpcoming } from '#domains/events/rules-status'
import { findEvent } from '#domains/events/store'
import type { RenderedMail } from '#domains/mail/payload-and-template-types'
import { type DeliveryStatus, deliveryStatusOf } from '#domains/mail/rules'
import type { SendingForecast } from '#domains/mail/rules-daily-limit'
import { translateMailError } from '#domains/mail/stored-errors'
import { getSite } from '#domains/site/queries'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event, GuestMessage } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { isId } from '#lib/ids'
import { toPlainText } from '#lib/markdown/plain-text'
import { type PagePosition, pageOf } from '#lib/paging'
import { paths } from '#lib/paths'
import { ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { previewMessageMail } from './mail.ts'
import {
  type Audience,
  audienceFilterOf,
  audiences,
  type MessageState,
  messageNotFoundError,
  messageStateOf,
} from './rules.ts'
import * as store from './store.ts'
import { listWaitingMessages } from './store-waiting.ts'

export type ListedMessage = {
  id: string
  subject: string
  state: MessageState
  /** When the message was or will be sent; for a draft, when it was saved. */
  at: Date
  mailed: number
}

/** An event's messages, latest first; for a null `eventId`, those without an event. Empty except for organizers. */
export async function getMessages(actor: Actor, eventId: string | null): Promise<ListedMessage[]> {
  if (!mayEditEvents(actor)) return []
  const now = new Date()
  const found = await store.listMessages(eventId)
  const waitingIds = new Set((await listWaitingMessages(db(), eventId)).map(({ id }) => id))

  return found.map((message) => {
    const { id, subject, sendAt, updatedAt, mailed } = message
    return {
      id,
      subject,
      state: waitingIds.has(id) ? 'sending' : messageStateOf(message, now),
      at: sendAt ?? updatedAt,
      mailed,
    }
  })
}

type RecipientDelivery = { id: string; recipient: string; status: DeliveryStatus; reason: string | null }

/** The data for a message's page. `saved` is null until the message is saved for the first time. */
export type MessageView = {
  event: Event | null
  previousEvent: store.PreviousEvent | null
  /** The event's time zone, or the site's if there is no event. */
  timeZone: string
  state: MessageState
  saved:
    | (Pick<GuestMessage, 'subject' | 'markdown' | 'audience' | 'revision' | 'sendAt'> & {
        tag: string | null
        pool: string | null
        mail: RenderedMail
        /** How many people would get it now. */
        recipients: number
      })
    | null
  /** Date and time of a scheduled message or a draft, in the event’s zone. */
  when: store.DateAndTime | null
  /** How many people are in each audience now. */
  counts: Record<Audience, number>
  /** The tags to choose from: all that are in use, plus the message's saved tag. */
  tags: store.TagCount[]
  /** Whether guests with a seat can read it on their RSVP page now. */
  onRsvpPage: boolean
  /** Before it is sent: how long that will take, if some of its emails will have to wait. */
  forecast: SendingForecast | null
  /** After it is sent: how many of its emails wait for a limit. */
  waiting: number
  outcome: (PagePosition & { counts: store.DeliveryCounts; rows: RecipientDelivery[] }) | null
  /** The message as plain text, to post on other sites. Null unless it is saved and its event is public. */
  post: string | null
}

/** A message, or a blank one if there is none with this id. For organizers. */
export async function getMessage(
  actor: Actor,
  { eventId, id, page }: { eventId: string | null; id: string; page: number },
  teaser: TopicTeaser,
): Promise<Result<MessageView>> {
  if (!mayEditEvents(actor)) return organizersOnly(t('Only organizers can email guests.'))
  const event = eventId && isId(eventId) ? await findEvent(eventId) : null
  const missing = eventId ? noSuchEvent : messageNotFoundError
  if (!isId(id) || (eventId && !event)) return missing()
  const message = await store.findMessage(id)
  if (message && message.eventId !== eventId) return missing()

  const { state, waiting, forecast } = await readSendingProgress(message, event)
  const counts = await countAudiences(eventId)
  const tag = message && audienceFilterOf(message.audience, 'tag')
  const tags = await store.countRecipientsByTag(eventId)
  const { timeZone } = event ?? (await getSite())
  return ok({
    event,
    previousEvent: event && (await store.findPreviousEvent(event.id)),
    timeZone,
    state,
    waiting,
    forecast,
    saved: message && {
      ...message,
      tag,
      pool: audienceFilterOf(message.audience, 'pool'),
      recipients: await store.countMessageRecipients(db(), eventId, message.audience),
      mail: await previewMessageMail(message, event, teaser),
    },
    when: message && store.dateAndTimeOf(message, timeZone),
    counts,
    tags: tag && !tags.some((each) => each.tag === tag) ? [...tags, { tag, count: 0 }] : tags,
    onRsvpPage: Boolean(message?.onRsvpPage && event && isPublishedAndUpcoming(event, new Date())),
    outcome: message && (state === 'sending' || state === 'sent') ? await deliveryReportOf(id, page) : null,
    post:
      message && event && isPublicEvent(event)
        ? `${toPlainText(message.tree as unknown as Root, env().siteUrl)}\n\n${env().siteUrl}${paths.event(event.slug)}`
        : null,
  })
}

async function readSendingProgress(
  message: GuestMessage | null,
  event: Event | null,
): Promise<Pick<MessageView, 'state' | 'waiting' | 'forecast'>> {
  if (!message) return { state: 'draft', waiting: 0, forecast: null }

  const state = messageStateOf(message, new Date())
  if (state === 'draft' || state === 'scheduled') {
    const count = await store.countListRecipients(message.eventId, message.audience)
    return { state, waiting: 0, forecast: await getEventMailForecast(event, count, message.sendAt) }
  }

  const waiting = (await listWaitingMessages(db(), message.eventId)).find(({ id }) => id === message.id)?.waiting ?? 0
  return { state: waiting > 0 ? 'sending' : state, waiting, forecast: null }
}

export type { RsvpPageMessage } from './store.ts'

/** The messages that went to people with this guest's kind of seat. The guest's RSVP link stands in for the actor. */
export async function getRsvpPageMessages(eventId: string, personId: string): Promise<store.RsvpPageMessage[]> {
  return store.listRsvpPageMessages({ eventId, personId })
}

export async function countAudiences(eventId: string | null): Promise<Record<Audience, number>> {
  const sizes = await Promise.all(audiences.map((each) => store.countMessageRecipients(db(), eventId, [each])))
  return Object.fromEntries(audiences.map((each, at) => [each, sizes[at] ?? 0])) as Record<Audience, number>
}

async function deliveryReportOf(id: string, wanted: number): Promise<NonNullable<MessageView['outcome']>> {
  const counts = await store.countDeliveries(id)
  const total = counts.sent + counts.waiting + counts.failed + counts.dropped
  const { page, pages, offset } = pageOf(total, wanted, store.deliveriesPerPage)
  const found = await store.listDeliveries(id, offset)
  const rows = found.map((mail) => ({
    id: mail.id,
    recipient: mail.recipient,
    status: deliveryStatusOf(mail),
    reason:
      mail.isHeld && mail.droppedAt
        ? t('It was stopped while it waited.')
        : mail.lastError && translateMailError(mail.lastError, mail),
  }))
  return { counts, rows, page, pages }
}

import { enqueueForGuestsAndList } from '#domains/events/invitations/commands-event-mails'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { noSuchEvent } from '#domains/events/rules'
import { checkDaylightSavingTimes, startAndEndInstantsOf } from '#domains/events/rules-event-row'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { enqueueMail, mailBatchSize } from '#domains/mail/outbox'
import { getSite } from '#domains/site/queries'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { withoutPersonalLinks } from '#lib/auth/replace-secret-links'
import { db, readDatabaseTime, runTransactionOrRollBack, type Tx, transaction } from '#lib/db/client'
import type { Event, GuestMessage } from '#lib/db/generated/client'
import { renderMarkdown } from '#lib/markdown/render'
import { editConflict, fail, ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import { checkMessageSendable, encodeAudience, messageNotFoundError, messageStateOf, staysOnRsvpPage } from './rules.ts'
import type { MessageAction, MessageInput } from './schema.ts'
import * as store from './store.ts'
import { dropWaitingMessageMails } from './store-waiting.ts'

const alreadySending = () =>
  fail('conflict', 'message-sent', t('This message is already on its way, so it can’t be changed. Write a new one.'))

const alreadyScheduled = () =>
  fail(
    'conflict',
    'message-sent',
    t('This message is already scheduled, so your changes weren’t saved. Stop it first, then change it.'),
  )

/** Whether a request repeats an earlier Send, with the same subject, audience and time. */
function isRepeatedSendRequest(
  { subject, audience, sendAt, updatedAt }: GuestMessage,
  input: MessageInput,
  timeZone: string,
): boolean {
  const at = input.date
    ? startAndEndInstantsOf({ date: input.date, startTime: input.time, timeZone })?.startsAt
    : updatedAt
  return (
    input.intent === 'send' &&
    subject === input.subject &&
    audience.join() === encodeAudience(input).join() &&
    Number(sendAt) === Number(at)
  )
}

/**
 * Like `saveOrSendMessage`, but sends only what the button named. Without scripts, its date and number of people don't
 * follow the fields. Then this saves the message and returns `isButtonOutdated`, so that the organizer gets a true button.
 */
export async function saveOrSendMessageByButton(
  actor: Actor,
  input: MessageInput,
): Promise<Result<{ isButtonOutdated: boolean }>> {
  if (!isOrganizer(actor)) return eventEditRefusal()

  const saved = await store.findMessage(input.id)
  const hasOtherPeople = input.buttonHasCount === true && saved?.audience.join() !== encodeAudience(input).join()
  const hasOtherDate = input.buttonDate !== undefined && input.buttonDate !== (input.date ?? '')
  const isButtonOutdated = input.intent === 'send' && (hasOtherDate || hasOtherPeople)

  const done = await saveOrSendMessage(actor, isButtonOutdated ? { ...input, intent: 'save' } : input)
  return done.ok ? ok({ isButtonOutdated }) : done
}

/** Saves a message, and with `send` also sends it, but only once. `try` only emails it to the organizer. */
export async function saveOrSendMessage(actor: Actor, typed: MessageInput): Promise<Result<null>> {
  if (!isOrganizer(actor)) return eventEditRefusal()
  const input = await withoutPersonalLinks(db(), typed)

  const { id, eventId, subject, intent } = input
  const text = renderMarkdown(input.markdown)
  if (!text.ok) return wrongField('markdown', text.failure.message)
  const { markdown, tree } = text.value
  const site = await getSite()

  return runTransactionOrRollBack(async (tx) => {
    const seats = eventId ? await lockSeats(tx, eventId) : { event: null }
    if (!seats) return noSuchEvent()
    const { event } = seats
    const { timeZone } = event ?? site

    const audience = encodeAudience(input)
    if (intent === 'try') {
      const payload = { messageId: id, test: true as const, unsaved: { eventId, subject, markdown, audience } }
      await enqueueMail(tx, { kind: 'guest-message', to: actor.email, payload })
      return ok(null)
    }

    const saved = await store.lockMessage(tx, id)
    const now = await readDatabaseTime(tx)
    const earlyAnswer = saved && answerIfNotEditable(saved, { ...input, markdown }, timeZone, now)
    if (earlyAnswer) return earlyAnswer

    const sendAt = intent === 'send' ? await planSending(tx, event, input, timeZone, now) : ok(null)
    if (!sendAt.ok) return sendAt

    const draft = { draftDate: input.date ?? null, draftTime: input.time ?? null }
    const message = { subject, markdown, tree, audience, sendAt: sendAt.value, ...draft }
    await store.saveMessage(tx, { id, eventId }, message, now)

    if (sendAt.value) await store.enqueueMessageJob(tx, id, sendAt.value)

    await recordMessageInAuditLog(tx, actor, intent === 'send' ? 'sent' : 'saved', eventId)
    return ok(null)
  })
}

/** Null if this request may replace the saved message. Otherwise a refusal, or success for a repeated Send. */
function answerIfNotEditable(
  saved: GuestMessage,
  input: MessageInput,
  timeZone: string,
  now: Date,
): Result<null> | null {
  if (saved.eventId !== input.eventId) return noSuchEvent()

  const state = messageStateOf(saved, now)
  if (state === 'draft') {
    if (saved.revision === input.revision) return null
    return editConflict(t('Someone else just saved this message.'), t('Saving again replaces theirs.'))
  }

  if (saved.markdown === input.markdown && isRepeatedSendRequest(saved, input, timeZone)) return ok(null)
  return state === 'scheduled' ? alreadyScheduled() : alreadySending()
}

/** When to send a message. Fails if it can't be sent. Only one for later may have no recipients yet. */
async function planSending(
  tx: Tx,
  event: Event | null,
  input: MessageInput,
  timeZone: string,
  now: Date,
): Promise<Result<Date>> {
  const audience = encodeAudience(input)
  const possible = checkMessageSendable(event, audience)
  if (!possible.ok) return possible

  if (!input.date && (await store.countMessageRecipients(tx, input.eventId, audience)) === 0)
    return fail('conflict', 'no-recipients', t('There’s no one to email yet. Choose other people, or come back later.'))

  return timeToSend(input, timeZone, now)
}

function recordMessageInAuditLog(
  tx: Tx,
  actor: Actor,
  what: 'saved' | 'sent' | 'stopped' | 'deleted',
  eventId: string | null,
): Promise<void> {
  return eventId
    ? recordAuditEntry(tx, actor, { act: `message-${what}`, subject: 'event', subjectId: eventId })
    : recordAuditEntry(tx, actor, { act: `news-${what}`, subject: 'site' })
}

function timeToSend({ date, time }: MessageInput, timeZone: string, now: Date): Result<Date> {
  if (!date && !time) return ok(now)
  if (!date || !time) return wrongField(date ? 'time' : 'date', t('Enter both a date and a time, or leave both blank.'))
  const localTime = { date, startTime: time, timeZone }
  const refusal = checkDaylightSavingTimes(localTime)
  if (refusal) return wrongField('time', refusal.failure.message)
  const at = startAndEndInstantsOf(localTime)?.startsAt
  return at && at > now ? ok(at) : wrongField('date', t('That’s in the past. Leave both blank to send it now.'))
}

/** Makes a scheduled message a draft again. Refuses if the message belongs to another event. Idempotent. */
export async function cancelScheduledMessage(actor: Actor, id: string, eventId: string | null): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const message = await store.lockMessage(tx, id)
    if (!message || message.eventId !== eventId) return messageNotFoundError()
    const state = messageStateOf(message, await readDatabaseTime(tx))
    if (state === 'draft') return ok(null)
    if (state !== 'scheduled') return alreadySending()
    await store.unscheduleMessage(tx, id)
    await recordMessageInAuditLog(tx, actor, 'stopped', eventId)
    return ok(null)
  })
}

/** Deletes a message that is a draft. Refuses if the message belongs to another event. Idempotent. */
export async function deleteMessageDraft(actor: Actor, id: string, eventId: string | null): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()

  return transaction(async (tx) => {
    const message = await store.lockMessage(tx, id)
    if (!message) return ok(null)
    if (message.eventId !== eventId) return messageNotFoundError()
    if (message.sendAt || message.finishedAt)
      return fail('conflict', 'message-sent', t('This message is no longer a draft, so we didn’t delete it.'))

    await tx.guestMessage.delete({ where: { id } })
    await recordMessageInAuditLog(tx, actor, 'deleted', eventId)
    return ok(null)
  })
}

/** Drops the emails of a sent message that wait for a limit. Refuses if the message belongs to another event. Idempotent. */
export async function stopWaitingMessage(actor: Actor, id: string, eventId: string | null): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()

  return transaction(async (tx) => {
    const message = await store.lockMessage(tx, id)
    if (!message || message.eventId !== eventId) return messageNotFoundError()

    if ((await dropWaitingMessageMails(tx, id)) > 0) await recordMessageInAuditLog(tx, actor, 'stopped', eventId)
    return ok(null)
  })
}

/** Takes a sent message off the guests' RSVP pages. Refuses if the message belongs to another event. Idempotent. */
export async function takeMessageOffRsvpPage(actor: Actor, id: string, eventId: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()

  return transaction(async (tx) => {
    const message = await store.lockMessage(tx, id)
    if (!message || message.eventId !== eventId) return messageNotFoundError()
    if (!message.onRsvpPage) return ok(null)

    await store.setOnRsvpPage(tx, id, false)
    await recordAuditEntry(tx, actor, { act: 'message-taken-off', subject: 'event', subjectId: eventId })
    return ok(null)
  })
}

export async function runMessageAction(
  actor: Actor,
  { eventId, messageId: id }: { eventId: string; messageId: string },
  request: MessageAction,
): Promise<Result<null>> {
  if (request.action === 'stop') return cancelScheduledMessage(actor, id, eventId)
  if (request.action === 'delete') return deleteMessageDraft(actor, id, eventId)
  if (request.action === 'stop-waiting') return stopWaitingMessage(actor, id, eventId)
  if (request.action === 'take-off') return takeMessageOffRsvpPage(actor, id, eventId)

  const { action: intent, ...message } = request
  return saveOrSendMessage(actor, { ...message, id, eventId, intent })
}

/** The job `send-message`: queues a message's emails in batches. After a crash it resumes without duplicates. */
export async function queueMessageMails(messageId: string): Promise<void> {
  while (await queueMessageMailBatch(messageId));
}

/** Queues the next batch of emails. Returns whether there may be more. */
function queueMessageMailBatch(messageId: string): Promise<boolean> {
  return transaction(async (tx) => {
    const message = await store.lockMessage(tx, messageId)
    const now = await readDatabaseTime(tx)
    if (!message || messageStateOf(message, now) !== 'sending') return false

    const isFirstBatch = message.reached === null
    if (isFirstBatch && staysOnRsvpPage(message.audience, message.event)) await store.setOnRsvpPage(tx, messageId, true)

    const next = await store.listMessageRecipients(tx, message, mailBatchSize)
    const published = message.event?.status === 'published' ? { published: true as const } : {}
    const mails = next.map((addressee) => ({
      kind: 'guest-message' as const,
      to: addressee.email,
      payload: { messageId, ...recipientReasonOf(addressee), ...published },
    }))
    await enqueueForGuestsAndList(tx, message.eventId, mails)
    const last = next.length < mailBatchSize
    const reached = last ? null : (next.at(-1)?.email ?? null)
    await store.saveMessageSendProgress(tx, messageId, { reached, mailed: next.length, now })
    return !last
  })
}

function recipientReasonOf({ rsvpId, subscriptionId, tagged, unanswered }: store.MessageRecipient) {
  if (rsvpId) return { rsvpId }
  if (subscriptionId) return { subscriptionId }
  if (unanswered) return { unanswered }
  return tagged ? { tagged } : {}
}

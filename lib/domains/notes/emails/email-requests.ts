import { enqueueForGuestsAndList } from '#domains/events/invitations/commands-event-mails'
import { readInviteeFooter } from '#domains/events/mail-parts/mail'
import { hasStoppedNotes, markDueNotesRequestsSent } from '#domains/events/notes-recipients/store'
import { mayEmailPublishedNotes, readNotesEmailTimes } from '#domains/events/notes-recipients/store-schedule'
import { noSuchEvent } from '#domains/events/rules'
import { isPublicEvent } from '#domains/events/rules-status'
import { enqueueMail } from '#domains/mail/outbox'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, renderMail } from '#domains/mail/render-html-and-text'
import { unblockConfirmedAddresses } from '#domains/mail/unblock-address'
import { readEventWithNotes } from '#domains/notes/store'
import { mayJoin } from '#domains/people/person/membership'
import { personBlockedError } from '#domains/people/person/rules'
import { lockExistingPerson } from '#domains/people/person/store'
import { isBlocked } from '#domains/people/person/store-blocks'
import { subscribeConfirmedEmail } from '#domains/people/subscriptions/commands'
import { badSubscriptionLink, confirmationDays, subscriptionRequestExpiry } from '#domains/people/subscriptions/rules'
import { findActiveSubscriptionId } from '#domains/people/subscriptions/store'
import { getSite } from '#domains/site/queries'
import { recordConfirmedRequests } from '#domains/site/unconfirmed-requests'
import type { Member } from '#lib/auth/actor'
import { checkToken, makeToken, readToken } from '#lib/auth/token'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import type { Event, NotesRequest } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { paths } from '#lib/paths'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { notesRequestTokenScope } from './api.ts'
import { inviteToNextEvent } from './mail-blocks.ts'
import { notesMailBlocks } from './mail-requested-notes.ts'

/**
 * Stores a request to get an event's notes, and emails a link to confirm it (rule 4 in docs/architecture.md). It treats
 * known and unknown addresses alike, and returns success even if the hourly limit dropped the email.
 */
export async function requestNotesByEmail(
  slug: string,
  { email, subscribe = false }: { email: string; subscribe?: boolean | undefined },
): Promise<Result<null>> {
  return transaction(async (tx) => {
    const event = await findEventToAskAbout(tx, slug)
    if (!event.ok) return event

    const { id: requestId } = await createNotesRequest(tx, { eventId: event.value.id, email, subscribe })
    await enqueueMail(tx, { kind: 'notes-request', to: email, payload: { requestId }, limit: 'request' })
    return ok(null)
  })
}

/** The same for a member's own address, which needs no confirmation. */
export async function requestNotesAsMember({ email }: Member, slug: string, subscribe = false): Promise<Result<null>> {
  return transaction(async (tx) => {
    const event = await findEventToAskAbout(tx, slug)
    if (!event.ok) return event
    // Also refuses an account that was deleted, or got another address, a moment ago.
    if ((await lockExistingPerson(tx, email))?.removedAt !== null) return personBlockedError()

    const request = await createNotesRequest(tx, { eventId: event.value.id, email, subscribe })
    await applyNotesRequest(tx, request, await readDatabaseTime(tx))
    return ok(null)
  })
}

async function findEventToAskAbout(tx: Tx, slug: string): Promise<Result<{ id: string }>> {
  const event = (await readEventWithNotes(tx, { slug }))?.event
  if (!event || !isPublicEvent(event)) return noSuchEvent()
  if (event.status === 'cancelled') return fail('conflict', 'event-cancelled', t('This event is canceled.'))

  return ok(event)
}

/** Confirms a request by its link. Signs no one in and creates no account. Idempotent. */
export async function confirmNotesRequest(token: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    const now = await readDatabaseTime(tx)
    const request = await findNotesRequestByToken(tx, token, now)
    if (!request) return badSubscriptionLink()
    await lockExistingPerson(tx, request.email)
    if (await isBlocked(tx, request.email)) return personBlockedError()

    await unblockConfirmedAddresses(tx, [request])
    await applyNotesRequest(tx, request, now)
    await recordConfirmedRequests(tx, [request.email])
    return ok(null)
  })
}

async function applyNotesRequest(tx: Tx, request: NotesRequest, now: Date): Promise<void> {
  const { id, eventId, email, subscribe, createdAt: askedAt } = request

  // Subscribe only on the first confirmation, so that reopening an old link does not undo an unsubscribe.
  if (!(await markNotesRequestConfirmed(tx, id, now))) return
  if (subscribe) await subscribeConfirmedEmail(tx, { email, source: 'event', askedAt })

  // Send the notes now if they are already published.
  await enqueueJob(tx, 'send-requested-notes', { eventId })
}

/** Emails published notes once to everyone who requested them. Idempotent, even with two workers. */
export async function sendRequestedNotes(eventId: string): Promise<void> {
  await transaction(async (tx) => {
    const { waitsUntil } = await readNotesEmailTimes(tx, eventId)
    if (waitsUntil)
      return enqueueJob(
        tx,
        'send-requested-notes',
        { eventId },
        { key: `requested-notes:${eventId}`, runAt: waitsUntil },
      )

    const due = await markDueNotesRequestsSent(tx, eventId)
    const mails = due.map(({ requestId, email: to }) => ({ kind: 'notes-sent' as const, to, payload: { requestId } }))
    await enqueueForGuestsAndList(tx, eventId, mails)
  })
}

/** The request behind a confirmation link. Null if the link no longer works, or its event was canceled or unpublished. */
async function findNotesRequestByToken(tx: Tx, text: string, now: Date): Promise<FoundRequest | null> {
  const token = readToken(text)
  const request = token && (await findNotesRequest(tx, token.id))
  if (request?.event.status !== 'published' || !(await mayJoin(tx, request.email))) return null
  return token && checkToken(token, notesRequestTokenScope(request), now) === 'good' ? request : null
}

export type NotesLink = {
  email: string
  subscribe: boolean
  confirmed: boolean
  event: { slug: string; title: string }
  published: boolean
}

export async function getNotesRequestPageData(text: string): Promise<NotesLink | null> {
  const request = await findNotesRequestByToken(db(), text, new Date())
  if (!request) return null
  const { email, subscribe, confirmedAt, event } = request
  const notes = (await readEventWithNotes(db(), { id: event.id }))?.notes
  return {
    email,
    subscribe,
    confirmed: confirmedAt !== null,
    event: { slug: event.slug, title: event.title },
    published: notes?.status === 'published',
  }
}

export const notesRequestMails: Pick<MailTemplates, 'notes-request' | 'notes-sent'> = {
  'notes-request': async ({ requestId }) => {
    const request = await findNotesRequest(db(), requestId)
    if (request?.event.status !== 'published') return null
    const site = await getSite()
    const title = isolateBidi(request.event.title)
    const token = makeToken(request.id, subscriptionRequestExpiry(request.createdAt), notesRequestTokenScope(request))
    const question = request.subscribe
      ? t('Would you like an email with the notes from {title}, and invitations to future events?', { title })
      : t('Would you like an email with the notes from {title}?', { title })
    return renderMail(
      t('Confirm to get the notes: {title}', { title }),
      site,
      [
        { text: question },
        { link: { label: t('Review and confirm'), url: env().siteUrl + paths.notesRequest(token) } },
        {
          small: t('This link works for {days} days. Not you? Ignore this email, and nothing happens.', {
            days: confirmationDays,
          }),
        },
      ],
      t('You got this email because someone entered your email address on our site.'),
    )
  },
  'notes-sent': async ({ requestId }) => {
    const request = await findNotesRequest(db(), requestId)
    if (!request) return null

    const { event, afterNo } = request
    const notes = (await readEventWithNotes(db(), { id: event.id }))?.notes
    const subscriptionId = afterNo ? await findActiveSubscriptionId(db(), request.email) : null
    const isUnwanted = afterNo && (!subscriptionId || (await hasStoppedNotes(db(), event.id, request.email)))
    if (!notes || isUnwanted || !(await mayEmailPublishedNotes(db(), event.id))) {
      await markNotesRequestsUnsent(db(), request)
      return null
    }

    const site = await getSite()
    const footer = subscriptionId ? await readInviteeFooter(db(), { id: subscriptionId, isSubscriber: true }) : null
    const mail = renderMail(
      t('Notes: {title}', { title: isolateBidi(event.title) }),
      site,
      [
        { text: afterNo ? t('Here are the notes, as promised.') : t('Here are the notes you asked for.') },
        ...(await notesMailBlocks(event, notes, site.hourCycle)),
        ...(await inviteToNextEvent(event, site.hourCycle)),
        ...(footer ? [footer.block] : []),
      ],
      footer?.why ?? t('You got this email because you asked for these notes.'),
    )
    return footer ? { ...mail, headers: footer.headers } : mail
  },
}

async function createNotesRequest(
  tx: Tx,
  request: Pick<NotesRequest, 'eventId' | 'email' | 'subscribe'>,
): Promise<NotesRequest> {
  return tx.notesRequest.create({ data: { id: newId(), ...request } })
}

type FoundRequest = NotesRequest & { event: Event }

async function findNotesRequest(tx: Tx, id: string): Promise<FoundRequest | null> {
  return tx.notesRequest.findUnique({ where: { id }, include: { event: true } })
}

/** Confirms a request. False if it was confirmed before, or has been deleted. */
async function markNotesRequestConfirmed(tx: Tx, id: string, now: Date): Promise<boolean> {
  const { count } = await tx.notesRequest.updateMany({ where: { id, confirmedAt: null }, data: { confirmedAt: now } })
  return count > 0
}

/** Marks requests as unsent again, because their email was dropped. They are sent at the next publication, if still due. */
async function markNotesRequestsUnsent(
  tx: Tx,
  { eventId, email }: Pick<NotesRequest, 'eventId' | 'email'>,
): Promise<void> {
  await tx.notesRequest.updateMany({ where: { eventId, email }, data: { sentAt: null } })
}

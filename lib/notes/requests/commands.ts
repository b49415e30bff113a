import { clockTimestamp, transaction } from '#lib/db/client'
import { noSuchEvent } from '#lib/events/rules'
import { enqueueJob } from '#lib/jobs/queue'
import { enqueueMail, enqueueMails } from '#lib/mail/outbox'
import { readMeeting } from '#lib/notes/store'
import { removedPerson } from '#lib/people/rules'
import { lockExistingPerson } from '#lib/people/store'
import { subscribeConfirmed } from '#lib/people/subscriptions/commands'
import { badSubscriptionLink } from '#lib/people/subscriptions/rules'
import { fail, ok, type Result } from '#lib/result'
import { findNotesRequestByToken } from './queries.ts'
import * as store from './store.ts'

/**
 * Sends an email that asks to confirm a request for an event's notes (rule 4). The rows, email and response are the
 * same for every email address, even over the hourly limit.
 */
export async function requestNotes(
  slug: string,
  { email, subscribe = false }: { email: string; subscribe?: boolean | undefined },
): Promise<Result<null>> {
  return transaction(async (tx) => {
    const event = (await readMeeting(tx, { slug }))?.event
    if (!event || event.status === 'draft') return noSuchEvent()
    if (event.status === 'cancelled') return fail('conflict', 'event-cancelled', 'This event is canceled.')
    const requestId = await store.createRequest(tx, { eventId: event.id, email, subscribe })
    await enqueueMail(tx, { kind: 'notes-request', to: email, payload: { requestId }, limit: 'request' })
    return ok(null)
  })
}

/** Confirms a request by its link. Signs no one in and creates no account. Idempotent. */
export async function confirmNotesRequest(token: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    const now = await clockTimestamp(tx)
    const request = await findNotesRequestByToken(tx, token, now)
    if (!request) return badSubscriptionLink()
    const { id, eventId, email, subscribe, createdAt: askedAt } = request
    if ((await lockExistingPerson(tx, email))?.removedAt) return removedPerson()
    // Subscribe only on the first confirmation, so that reopening an old link does not undo an unsubscribe.
    if (!(await store.confirmRequest(tx, id, now))) return ok(null)
    if (subscribe) await subscribeConfirmed(tx, { email, source: 'event', askedAt })
    // Send the notes now if they are already published.
    await enqueueJob(tx, 'send-requested-notes', { eventId })
    return ok(null)
  })
}

/** Emails published notes once to everyone who requested them. Idempotent, even with two workers. */
export async function sendRequestedNotes(eventId: string): Promise<void> {
  await transaction(async (tx) => {
    const due = await store.claimDueRequests(tx, eventId)
    const mails = due.map(({ requestId, email: to }) => ({ kind: 'notes-sent' as const, to, payload: { requestId } }))
    await enqueueMails(tx, mails, { bulk: true })
  })
}

import { markNextGuestsThanked, notesAreQueued } from '#domains/events/feedback/store'
import { enqueueMails, mailBatchSize } from '#domains/mail/outbox'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { enqueueJob } from '#lib/jobs/queue'
import { sendRequestedNotes } from './email-requests.ts'

/** Emails the published notes once to guests, and to everyone who requested them. Idempotent, even with two workers. */
export async function emailNotesToGuests(eventId: string): Promise<void> {
  const event = await db().event.findUnique({ where: { id: eventId }, select: { overAt: true } })
  // Run again later if the event isn't over: its board may have been reopened since this job was scheduled.
  if (event && event.overAt > (await readDatabaseTime(db()))) await scheduleThankYouEmails(db(), eventId, event.overAt)
  while ((await enqueueThankYouEmailBatch(eventId)) === mailBatchSize);
  await sendRequestedNotes(eventId)
}

/** Schedules the job `thank-guests`, or reschedules it if it is already queued. */
export function scheduleThankYouEmails(tx: Tx, eventId: string, runAt: Date): Promise<void> {
  return enqueueJob(tx, 'thank-guests', { eventId }, { key: `thanks:${eventId}`, runAt })
}

/** Sends the thank-you emails for published notes when the board closes, instead of at the event's planned end. */
export async function sendQueuedThankYouEmailsNow(eventId: string): Promise<void> {
  const queued = await db().$queryRaw<
    unknown[]
  >`SELECT 1 FROM "Event" e WHERE e."id" = ${eventId}::uuid AND ${notesAreQueued}`
  if (queued.length > 0) await scheduleThankYouEmails(db(), eventId, new Date())
}

function enqueueThankYouEmailBatch(eventId: string): Promise<number> {
  return transaction(async (tx) => {
    const guests = await markNextGuestsThanked(tx, eventId, mailBatchSize)
    const mails = guests.map(({ rsvpId, email: to }) => ({ kind: 'event-thanks' as const, to, payload: { rsvpId } }))
    await enqueueMails(tx, mails, { bulk: true })
    return guests.length
  })
}

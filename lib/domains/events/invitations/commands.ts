import { eventEditRefusal } from '#domains/events/policy'
import { listEventOrganizerEmails } from '#domains/events/roles/store-organizers'
import { noSuchEvent } from '#domains/events/rules'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { enqueueListMails, enqueueMail, enqueueMails, mailBatchSize } from '#domains/mail/outbox'
import { listOrganizerEmails } from '#domains/people/manage/store'
import { type Actor, isOrganizer, type Member } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { withoutPersonalLinks } from '#lib/auth/replace-secret-links'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { renderMarkdown } from '#lib/markdown/render'
import { fail, ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import { sendDueCalendarInvitationsOf } from './commands-calendar.ts'
import { checkInvitationLeadTime, checkMayAnnounceEvent } from './rules.ts'
import type { AnnouncementAction } from './schema.ts'
import * as store from './store.ts'

/** Announces a published event to subscribers, now or later, or sends the organizer a test. No one is invited twice. */
export async function announceEvent(
  actor: Actor,
  id: string,
  input: AnnouncementAction = { action: 'send' },
): Promise<Result<null>> {
  const done = await announceEventOrRefuseRepeat(actor, id, input)
  const isRepeatedSend =
    !done.ok && done.failure.code === 'already-sent' && ['send', 'send-late'].includes(input.action)

  return isRepeatedSend ? ok(null) : done
}

const alreadySent = () => fail('conflict', 'already-sent', t('The invitation has already gone out.'))

/** For a page, which must not claim to have sent what went out before, perhaps with another note. */
export async function announceEventOrRefuseRepeat(
  actor: Actor,
  id: string,
  typed: AnnouncementAction,
): Promise<Result<null>> {
  if (!isOrganizer(actor)) return eventEditRefusal()
  const input = await withoutPersonalLinks(db(), typed)

  const note = renderMarkdown(input.note ?? '')
  if (!note.ok) return wrongField('note', note.failure.message)

  return transaction(async (tx) => {
    const seats = await lockSeats(tx, id)
    if (!seats) return noSuchEvent()

    const wasSent = (await store.lockAnnouncement(tx, id)) !== null
    if (wasSent && input.action === 'send') return alreadySent()

    const possible = checkMayAnnounceEvent(seats.event, seats.now)
    if (!possible.ok) return possible

    const request = { organizer: actor, event: seats.event, now: seats.now, wasSent, input }
    switch (input.action) {
      case 'hold':
      case 'resume':
        return holdOrResumeInvitation(tx, request)
      case 'save':
        return saveInvitation(tx, request)
      case 'try':
        return sendTestInvitation(tx, request)
      case 'send':
      case 'send-late':
        return sendInvitation(tx, request)
    }
  })
}

/** What an organizer asked for, with the locked event. */
type InvitationRequest = { organizer: Member; event: Event; now: Date; wasSent: boolean; input: AnnouncementAction }

async function holdOrResumeInvitation(
  tx: Tx,
  { organizer, event, wasSent, input }: InvitationRequest,
): Promise<Result<null>> {
  if (wasSent) return alreadySent()

  await store.saveAnnouncementSettings(tx, event.id, { inviteHeld: input.action === 'hold' })
  await recordAuditEntry(tx, organizer, { act: 'invitation-saved', subject: 'event', subjectId: event.id })
  return ok(null)
}

async function sendTestInvitation(tx: Tx, { organizer, event, input }: InvitationRequest): Promise<Result<null>> {
  const payload = { eventId: event.id, unsaved: invitationContentOf(event, input) }
  await enqueueMail(tx, { kind: 'event-announced', to: organizer.email, payload })
  return ok(null)
}

async function saveInvitation(tx: Tx, { organizer, event, now, input }: InvitationRequest): Promise<Result<null>> {
  const { inviteDays = event.inviteDays } = input
  if (inviteDays && inviteDays !== event.inviteDays) {
    const inTime = checkInvitationLeadTime(event, inviteDays, now)
    if (!inTime.ok) return inTime
  }

  await store.saveAnnouncementSettings(tx, event.id, { ...invitationContentOf(event, input), inviteDays })
  await recordAuditEntry(tx, organizer, { act: 'invitation-saved', subject: 'event', subjectId: event.id })
  return ok(null)
}

async function sendInvitation(tx: Tx, { organizer, event, wasSent, input }: InvitationRequest): Promise<Result<null>> {
  const hasRecipients = await startAnnouncement(tx, event.id)
  if (!hasRecipients && wasSent) return alreadySent()
  if (!hasRecipients)
    return fail('conflict', 'no-recipients', t('There’s no one to email yet. You can come back later.'))

  await store.saveAnnouncementSettings(tx, event.id, invitationContentOf(event, input))
  await recordAuditEntry(tx, organizer, { act: 'event-announced', subject: 'event', subjectId: event.id })
  return ok(null)
}

/** The note and topics that were sent, or else the saved ones. */
function invitationContentOf(event: Event, { note = event.inviteNote, topics }: AnnouncementAction) {
  return { inviteNote: note, inviteTopics: topics ?? event.inviteTopics }
}

/** Enqueues a job that queues the emails, since there may be thousands. Returns false if there are no recipients. */
async function startAnnouncement(tx: Tx, eventId: string): Promise<boolean> {
  if ((await store.countAnnouncementRecipients(tx, eventId)) === 0) return false

  await tellWebhooksOfFirstInvitation(tx, eventId)
  await store.createOrResetAnnouncement(tx, eventId)
  await enqueueJob(tx, 'announce-event', { eventId }, { key: `announce:${eventId}` })
  return true
}

/** Call it with the Event lock, and before the Announcement is created. */
async function tellWebhooksOfFirstInvitation(tx: Tx, eventId: string): Promise<void> {
  if (!(await store.isInvitationNewsForWebhooks(tx, eventId))) return

  const now = await readDatabaseTime(tx)
  await store.saveAnnouncementSettings(tx, eventId, { inviteWebhookAt: now })

  const fact = { kind: 'event.invited', subjectId: eventId, status: null, at: now.toISOString() }
  await enqueueJob(tx, 'tell-webhooks', { ...fact, messageId: `msg_${newId()}` })
}

/**
 * Tells organizers about announcements that are near, and starts those that are due. One without recipients waits for a
 * later run. The caller must hold the Event locks.
 */
export async function startDueAnnouncements(tx: Tx, which: { seriesId: string } | { eventId: string }): Promise<void> {
  for (const { id, due, needsNotice } of await store.listUnannouncedEvents(tx, which))
    if (needsNotice) await tellOrganizersBeforeAnnouncement(tx, id)
    else if (due) await startAnnouncement(tx, id)
}

/** Starts the due announcements of all events, and tells organizers about the next ones. Idempotent, also with two workers. */
export async function startAllDueAnnouncements(): Promise<void> {
  const events = (await store.listUnannouncedEvents(db())).filter(({ due, needsNotice }) => due || needsNotice)

  for (const { id: eventId } of events)
    await transaction(async (tx) => {
      if (!(await lockSeats(tx, eventId))) return

      await startDueAnnouncements(tx, { eventId })
      await tellWebhooksIfNoOneToEmail(tx, eventId)
    })
}

/** The chat of a group without subscribers, or with only regulars, would otherwise never hear of a series' next date. */
async function tellWebhooksIfNoOneToEmail(tx: Tx, eventId: string): Promise<void> {
  const [event] = await store.listUnannouncedEvents(tx, { eventId })
  if (!event?.due || (await store.countAnnouncementRecipients(tx, eventId)) > 0) return

  await tellWebhooksOfFirstInvitation(tx, eventId)
}

/** Emails the event's organizers that its invitation is about to go out. If it has none, as after an import, emails all. */
async function tellOrganizersBeforeAnnouncement(tx: Tx, eventId: string): Promise<void> {
  if ((await store.countAnnouncementRecipients(tx, eventId)) === 0) return
  const own = await listEventOrganizerEmails(tx, eventId)
  const emails = own.length > 0 ? own : await listOrganizerEmails(tx)
  await enqueueMails(
    tx,
    emails.map((to) => ({ kind: 'invitation-due', to, payload: { eventId } })),
  )
  await store.saveAnnouncementSettings(tx, eventId, { inviteNoticeAt: await readDatabaseTime(tx) })
}

/** Puts the automatic invitations that are due on hold, and returns their events' ids. One without recipients keeps waiting. */
export async function holdDueAnnouncements(tx: Tx): Promise<string[]> {
  const held: string[] = []
  for (const { id, due } of await store.listUnannouncedEvents(tx)) {
    if (!due || (await store.countAnnouncementRecipients(tx, id)) === 0) continue

    await store.saveAnnouncementSettings(tx, id, { inviteHeld: true })
    held.push(id)
  }
  return held
}

/** Does at once what the waiting jobs `announce-event` would do. */
export async function queueUnfinishedAnnouncements(): Promise<void> {
  for (const { eventId } of await db().announcement.findMany({ where: { finishedAt: null } }))
    await queueAnnouncementMails(eventId)
}

/** Runs the job `announce-event`. Progress is saved with each batch of emails, so a restarted job repeats none. */
export async function queueAnnouncementMails(eventId: string): Promise<void> {
  await sendDueCalendarInvitationsOf(eventId)
  while (await queueAnnouncementMailBatch(eventId));
}

/** Queues the next batch of emails. Returns whether there may be more. */
async function queueAnnouncementMailBatch(eventId: string): Promise<boolean> {
  return transaction(async (tx) => {
    const announcement = await store.lockAnnouncement(tx, eventId)
    if (!announcement || announcement.finishedAt) return false
    const next = await store.markNextRecipientsAnnounced(tx, eventId, announcement.reached, mailBatchSize)
    const mails = next.map(({ id: subscriptionId, email: to, isFirst }) => ({
      kind: 'event-announced' as const,
      to,
      payload: { eventId, subscriptionId, isFirst },
    }))
    await enqueueListMails(tx, mails)
    const last = next.length < mailBatchSize
    const reached = last ? null : (next.at(-1)?.id ?? null)
    await store.saveAnnouncementProgress(tx, eventId, { reached, mailed: next.length, now: await readDatabaseTime(tx) })
    return !last
  })
}

import { enqueueForGuestsAndList } from '#domains/events/invitations/commands-event-mails'
import { notesEmailWaitMs } from '#domains/events/notes-recipients/rules'
import { addSubscribers } from '#domains/events/notes-recipients/store-added-subscribers'
import { markNewLinkSent } from '#domains/events/notes-recipients/store-emailed'
import { scheduleThankYouEmails } from '#domains/notes/emails/commands'
import { mayPublishNotes } from '#domains/notes/policy'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { loadNotesForEditor, lockEventBeforeNotes } from './commands.ts'
import { notPublished } from './rules-saving.ts'

// What an organizer can do about the emails of shared or published notes.

/**
 * Emails everyone who is still due the notes. With `emailsSubscribers`, it first adds the subscribers who would get none, and
 * begins another ten minutes. Idempotent.
 */
export async function emailNotes(
  actor: Actor,
  eventId: string,
  { emailsSubscribers }: { emailsSubscribers?: boolean | undefined },
): Promise<Result<null>> {
  return transaction(async (tx) => {
    const allowed = await checkMayEmailNotes(tx, actor, eventId)
    if (!allowed.ok) return allowed

    if (emailsSubscribers && (await addSubscribers(tx, eventId)) > 0) {
      const emailsWaitUntil = new Date(+(await readDatabaseTime(tx)) + notesEmailWaitMs)
      await tx.notes.update({ where: { eventId }, data: { emailsWaitUntil } })
      await recordAuditEntry(tx, actor, { act: 'notes-sent-to-subscribers', subject: 'notes', subjectId: eventId })
    }

    await scheduleThankYouEmails(tx, eventId)
    return ok(null)
  })
}

/** Send now: ends the wait after publishing or sharing. Thank-yous still wait for the event's end. Idempotent. */
export async function sendNotesEmailsNow(actor: Actor, eventId: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    const allowed = await checkMayEmailNotes(tx, actor, eventId)
    if (!allowed.ok) return allowed

    const where = { eventId, emailsWaitUntil: { gt: await readDatabaseTime(tx) } }
    const { count } = await tx.notes.updateMany({ where, data: { emailsWaitUntil: null } })
    if (count === 0) return ok(null)

    await scheduleThankYouEmails(tx, eventId)
    await recordAuditEntry(tx, actor, { act: 'notes-sent-now', subject: 'notes', subjectId: eventId })
    return ok(null)
  })
}

/** Emails the link of shared notes to those who got an earlier one. It quotes nothing, so it needn't wait for corrections. Idempotent. */
export async function emailNewLink(actor: Actor, eventId: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    const allowed = await checkMayEmailNotes(tx, actor, eventId)
    if (!allowed.ok) return allowed

    const { sharedAt } = await tx.notes.findUniqueOrThrow({ where: { eventId }, select: { sharedAt: true } })
    const emails = await markNewLinkSent(tx, eventId)
    if (!sharedAt || emails.length === 0) return ok(null)

    const payload = { eventId, sharedAt: sharedAt.toISOString() }
    const mails = emails.map((to) => ({ kind: 'notes-link' as const, to, payload }))
    await enqueueForGuestsAndList(tx, eventId, mails)
    await recordAuditEntry(tx, actor, { act: 'notes-link-sent', subject: 'notes', subjectId: eventId })
    return ok(null)
  })
}

/** Locks the event, so that the notes keep their readers until commit. */
async function checkMayEmailNotes(tx: Tx, actor: Actor, eventId: string): Promise<Result<null>> {
  if (!mayPublishNotes(actor)) return organizersOnly(t('Only organizers can publish or unpublish notes.'))

  await lockEventBeforeNotes(tx, eventId)
  const meeting = await loadNotesForEditor(tx, actor, eventId)
  if (!meeting.ok) return meeting

  return meeting.value.notes.visibility === 'draft' ? notPublished() : ok(null)
}

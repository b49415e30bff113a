import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { runTransactionOrRollBack, transaction } from '#lib/db/client'
import { enqueueJob, retryJobsNow } from '#lib/jobs/queue'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import { hourSeconds } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { applyLimitToQueuedMails } from './daily-limit.ts'
import { enqueueMail, enqueueSendJobs } from './outbox.ts'
import { checkMayResend, noSuchMail } from './rules.ts'
import * as store from './store.ts'
import { unblockAddress } from './unblock-address.ts'

/**
 * Sends a failed email again, with the same Message-ID and current data. If it is out of date by then, it is dropped.
 * Sign-in emails are never sent again. It is safe to call twice.
 */
export async function resendMail(actor: Actor, mailId: string): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see emails.'))
  return transaction(async (tx) => {
    const mail = await store.lockMail(tx, mailId)
    if (!mail) return noSuchMail()
    const verdict = checkMayResend(mail)
    if (!verdict.ok) return verdict
    if (verdict.value === 'waiting') return ok(null)
    await store.clearMailFailure(tx, mailId)
    await enqueueJob(tx, 'send-mail', { mailId }, { key: `mail:${mailId}` })
    const detail = { kind: mail.kind }
    await recordAuditEntry(tx, actor, { act: 'mail-sent-again', subject: 'mail', subjectId: mailId, detail })
    return ok(null)
  })
}

/**
 * Sends all failed emails again, except to addresses that don't work. Unlike a single resent email, those to the list wait
 * for the daily limit. It is safe to call twice.
 */
export async function resendFailedMails(actor: Actor): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see emails.'))
  return transaction(async (tx) => {
    const ids = await store.resetFailedMailsForResend(tx)
    await enqueueSendJobs(tx, ids, { bulk: true })
    await applyLimitToQueuedMails(tx)

    if (ids.length > 0) await recordAuditEntry(tx, actor, { act: 'mails-sent-again', subject: 'mail' })
    return ok(null)
  })
}

/** Lets an organizer retry at once all emails that are waiting for another attempt. It is safe to call twice. */
export async function retryMailsAsOrganizer(actor: Actor): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see emails.'))
  return transaction(async (tx) => {
    if ((await retryJobsNow(tx, 'send-mail')) > 0)
      await recordAuditEntry(tx, actor, { act: 'mails-tried', subject: 'mail' })
    return ok(null)
  })
}

/** Sends a test email to the organizer who asks, at most three an hour. Returns its id, to show its status. */
export async function sendTestMail(actor: Actor): Promise<Result<{ mailId: string }>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see emails.'))
  return runTransactionOrRollBack(async (tx) => {
    const payload = { personId: actor.id }
    const { id, dropped } = await enqueueMail(tx, { kind: 'test', to: actor.email, payload, limit: 'test' })
    if (dropped)
      return fail(
        'limited',
        'too-many',
        t('You can send three test emails an hour. Check what happened to the last one.'),
        {
          retryAfter: hourSeconds,
        },
      )
    await recordAuditEntry(tx, actor, {
      act: 'test-mail-sent',
      subject: 'mail',
      subjectId: id,
      detail: { kind: 'test' },
    })
    return ok({ mailId: id })
  })
}

/** Unblocks an address that had bounced, and resumes its subscription. A second call changes nothing. */
export async function unblockEmailAddress(actor: Actor, email: string): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see emails.'))
  return transaction(async (tx) => {
    if (await unblockAddress(tx, email)) await recordAuditEntry(tx, actor, { act: 'address-allowed', subject: 'mail' })
    return ok(null)
  })
}

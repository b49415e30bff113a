import { setTimeout as wait } from 'node:timers/promises'
import { mayJoin } from '#domains/people/person/membership'
import { db, transaction } from '#lib/db/client'
import { capAttemptsOfJob } from '#lib/db/job-queue-sql'
import { retryDuringOutage } from '#lib/db/outage'
import { env } from '#lib/env'
import { enqueueJob, retryJobsNow } from '#lib/jobs/queue'
import type { Attempt } from '#lib/jobs/worker'
import { log } from '#lib/log'
import { dayMs } from '#lib/time/lengths'
import { inLanguage } from '#lib/translation/catalogs'
import type { MailKind, MailTemplates, RenderedMail } from './payload-and-template-types.ts'
import { sampleGuestDomain } from './rules.ts'
import { redactSmtpResponse } from './rules-bounce.ts'
import {
  type DeliveryCause,
  type DeliveryError,
  failureSentences,
  isPermanentFailure,
  type MailFailure,
  type MailSetting,
  toMailFailure,
} from './rules-delivery-failures.ts'
import { hasMailTrait } from './rules-kind-traits.ts'
import { beginDeliveryAttempt, deleteMail, type MailToSend, recordAttemptResult, reserveSendSlot } from './store.ts'
import { suppressRecipient } from './store-suppressed-addresses.ts'
import { deliverMail, mailServerFor } from './transport.ts'

/** These usually end without anyone's help, so an email should leave soon afterward. */
const temporaryCauses: readonly DeliveryCause[] = ['quota', 'busy', 'unreachable']

/** The pause after the seventh attempt is 18 to 27 minutes. */
const steadyRetries = { attempts: 7, maxAgeMs: 2 * dayMs }

/**
 * The job `send-mail`: renders an email from current data and sends it, unless it was sent or dropped before. A temporary
 * failure throws, so that the job is retried. After the last attempt, the email appears in the organizers’ list.
 */
export async function sendQueuedMail(templates: MailTemplates, mailId: string, attempt: Attempt): Promise<void> {
  // Record the attempt first: a read-only database throws here, before we send an email that retries would repeat.
  const mail = await beginDeliveryAttempt(mailId)
  if (!mail) return
  if (mail.recipient.endsWith(`@${sampleGuestDomain}`)) return recordFinalMailStatus(mail, { dropped: true })

  const render = templates[mail.kind as MailKind] as (
    payload: unknown,
    to: string,
    queuedAt: Date,
  ) => Promise<RenderedMail | null>
  let response: string | null
  let setting: MailSetting = 'MAIL_URL'
  try {
    const suppressionReason = hasMailTrait(mail.kind, 'requested') ? null : mail.suppressed
    if (suppressionReason)
      return await recordFinalMailStatus(mail, {
        failure: { lastError: `${inLanguage('en-US', failureSentences.suppressed)} ${suppressionReason}` },
        final: true,
      })

    const mayGetIt = hasMailTrait(mail.kind, 'also-to-strangers') || (await mayJoin(db(), mail.recipient))
    const rendered = mayGetIt ? await render(mail.payload, mail.recipient, mail.createdAt) : null
    if (!rendered) return await recordFinalMailStatus(mail, { dropped: true })

    const outgoing = { ...rendered, isToImportedList: hasMailTrait(mail.kind, 'to-imported-list') }
    setting = mailServerFor(outgoing).setting
    await waitForSendSlot()
    response = await deliverMail(mailId, mail.recipient, outgoing)
  } catch (error) {
    const failure = inLanguage('en-US', () => toMailFailure(error, setting))
    const final = isPermanentFailure(error as DeliveryError) || !(await ensureRetry(mailId, failure, attempt))
    if (final) await recordFinalMailStatus(mail, { failure, final })
    else await recordAttemptResult(mailId, { failure, final })
    log().warn({ mailId, kind: mail.kind, final, code: (error as { code?: string }).code }, 'a mail was not accepted')

    // Block an address that doesn't exist, unless someone requested this email through a form. Anyone can type another
    // person's address into a form, so such a request must never get the address blocked (rule 4).
    if (failure.errorCause === 'dead-address' && !hasMailTrait(mail.kind, 'requested'))
      await transaction((tx) => suppressRecipient(tx, mailId, failure.lastError))
    if (final) return
    throw new Error(`mail ${mailId} was not accepted`)
  }

  // The email has been sent. Keep trying to record that during a database outage, or it would be sent again.
  await retryDuringOutage(() =>
    recordFinalMailStatus(mail, { sent: true, response: response && redactSmtpResponse(response) }),
  )
  if (mail.kind === 'test') await retryWaitingMails()
}

/** Returns whether the job will run again. For `temporaryCauses`, it does so about every 20 minutes, for two days. */
async function ensureRetry(
  mailId: string,
  { errorCause = 'unknown' }: MailFailure,
  { attempt, last }: Attempt,
): Promise<boolean> {
  if (!temporaryCauses.includes(errorCause)) return !last
  if (await capAttemptsOfJob(db(), `mail:${mailId}`, steadyRetries)) return true

  // An email that is old only because the site was down still gets its first attempts.
  return !last && attempt <= steadyRetries.attempts
}

/** Retries all waiting emails now, because the cause of their failure may be fixed. Never rejects. */
export async function retryWaitingMails(): Promise<void> {
  await retryJobsNow(db(), 'send-mail').catch((err: unknown) =>
    log().warn({ err }, 'could not retry the waiting emails'),
  )
}

/** Waits until MAIL_RATE allows the next email. The local mailbox has no limit. */
async function waitForSendSlot(): Promise<void> {
  const { mailUrl, mailRate } = env()
  if (mailUrl && mailRate > 0) await wait(await reserveSendSlot(mailRate))
}

/** Records an email's final status. If the recipient's data was deleted, deletes the email's record instead. */
async function recordFinalMailStatus(
  { id, kind, releasedAt }: MailToSend,
  end: Parameters<typeof recordAttemptResult>[1],
): Promise<void> {
  await (hasMailTrait(kind, 'after-deletion') ? deleteMail(id) : recordAttemptResult(id, end))

  // It used none of the daily limit, so the next held email can go instead.
  if (releasedAt && !('sent' in end)) await enqueueJob(db(), 'release-mails', {}, { key: 'release-mails' })
}

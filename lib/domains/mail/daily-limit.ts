import {
  type EmailsPerDayAnswer,
  getEmailsPerDay,
  getEmailsPerDayAnswer,
  saveEmailsPerDay,
} from '#domains/site/emails-per-day'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, type Tx, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { enqueueJob } from '#lib/jobs/queue'
import { ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { enqueueSendJobs } from './outbox.ts'
import {
  forecastSending,
  type ListBacklog,
  listShareOf,
  maxSubscribersWithoutAsking,
  type PlannedMails,
  type SendingForecast,
} from './rules-daily-limit.ts'
import {
  countDailyMails,
  countHeldMailsBefore,
  holdQueuedListMails,
  listInvitationsPastStart,
  listNextHeldMails,
  lockHeldMails,
  markMailsReleased,
} from './store-held.ts'

// With Emails a day, an email to the list is saved as held, without a job. So it uses no attempt, and is no outage.
// `releaseHeldMails` gives it its job when the day has room.

/**
 * The job `release-mails`. Idempotent, also with two workers.
 * @param listExempt - finds the ids of held emails that may no longer wait, even on a day without room
 */
export async function releaseHeldMails(listExempt: (tx: Tx) => Promise<string[]>): Promise<void> {
  await transaction(async (tx) => {
    await lockHeldMails(tx)
    await release(tx, await listExempt(tx))

    const backlog = await readListBacklog(tx)
    const room = backlog && Math.max(0, backlog.share - backlog.used)
    await release(tx, await listNextHeldMails(tx, room))
    await release(tx, await listInvitationsPastStart(tx))
  })
}

async function release(tx: Tx, ids: readonly string[]): Promise<void> {
  await markMailsReleased(tx, ids)
  await enqueueSendJobs(tx, ids, { bulk: true })
}

/** Null without a limit. */
async function readListBacklog(tx: Tx): Promise<ListBacklog | null> {
  const emailsPerDay = await getEmailsPerDay(tx)
  if (emailsPerDay === null) return null

  const { sent, queued, held } = await countDailyMails(tx)
  return { share: listShareOf(emailsPerDay), used: sent + queued, held, now: new Date() }
}

/** Saves Emails a day. It takes effect at once, also for emails that are already queued. */
export async function setEmailsPerDay(actor: Actor, answer: number | 'no-limit'): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see emails.'))

  return transaction(async (tx) => {
    if ((await getEmailsPerDayAnswer(tx)) === answer) return ok(null)

    await saveEmailsPerDay(tx, answer)
    await applyLimitToQueuedMails(tx)
    if (answer === 'no-limit') await enqueueJob(tx, 'release-mails', {})

    await recordAuditEntry(tx, actor, { act: 'mail-limit-saved', subject: 'mail' })
    return ok(null)
  })
}

/** Makes the emails to the list that are queued, or await a retry, wait for the limit. Does nothing without a limit. */
export async function applyLimitToQueuedMails(tx: Tx): Promise<void> {
  if ((await getEmailsPerDay(tx)) === null) return

  await holdQueuedListMails(tx)
  await enqueueJob(tx, 'release-mails', {})
}

export type DailyLimit = { answer: EmailsPerDayAnswer; sent: number; held: number }

/** Emails a day, how many were sent in the last 24 hours, and how many wait. Null for everyone but organizers. */
export async function getDailyLimit(actor: Actor): Promise<DailyLimit | null> {
  if (!isOrganizer(actor)) return null

  const { sent, held } = await countDailyMails(db())
  return { answer: await getEmailsPerDayAnswer(db()), sent, held }
}

/** Whether to ask this person for Emails a day. */
export async function getShouldAskForLimit(actor: Actor): Promise<boolean> {
  if (!isOrganizer(actor) || env().mode !== 'production') return false
  if ((await getEmailsPerDayAnswer(db())) !== 'unanswered') return false

  return (await db().subscription.count({ where: { endedAt: null } })) > maxSubscribersWithoutAsking
}

/**
 * What new emails would wait behind, for a forecast. The caller must have checked that the reader is an organizer.
 * @param event - the one that they are about. If it is upcoming, `held` counts only the emails that go first.
 */
export async function getListBacklog(event?: { startsAt: Date } | null): Promise<ListBacklog | null> {
  const backlog = await readListBacklog(db())
  if (!backlog || !event || event.startsAt <= backlog.now) return backlog

  return { ...backlog, held: await countHeldMailsBefore(db(), event.startsAt) }
}

/** Null if none of these emails would wait. The caller must have checked that the reader is an organizer. */
export async function getSendingForecast(
  planned: PlannedMails,
  event?: { startsAt: Date } | null,
): Promise<SendingForecast | null> {
  return forecastSending(await getListBacklog(event), planned)
}

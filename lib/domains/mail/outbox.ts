import { getEmailsPerDay } from '#domains/site/emails-per-day'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { enqueueJob, enqueueJobs } from '#lib/jobs/queue'
import { hourMs } from '#lib/time/lengths'
import type { MailKind, MailPayloads } from './payload-and-template-types.ts'
import { maxMailsPerHour } from './rules-hourly-limit.ts'
import { hasMailTrait } from './rules-kind-traits.ts'

/** The hourly limits per email address. Each is counted separately. */
export type MailLimit =
  'request' | 'sign-in' | 'sign-in-known' | 'address' | 'report' | 'offer' | 'event-role' | 'series' | 'test'

/**
 * Queues an email in the transaction of the change that it reports, so that both are committed or neither. It is
 * rendered when it is sent, and its id becomes the Message-ID. Past the recipient's hourly limit, it is silently saved
 * as `dropped`: an error would reveal to the requester whether emails were sent to that address.
 * @param mail.late - the first email past the limit is delayed, not dropped. It stands in for any later ones, which are
 * still dropped.
 */
export async function enqueueMail<K extends MailKind>(
  tx: Tx,
  mail: { kind: K; to: string; payload: MailPayloads[K]; limit?: MailLimit; late?: boolean },
): Promise<{ id: string; dropped: boolean }> {
  const id = newId()
  const { kind, to, payload, limit = null, late = false } = mail

  const { count, next } = limit === null ? noneYet : await countMailsTowardLimit(tx, to, limit)
  const waits = late && count === maxMailsPerHour
  const dropped = count >= maxMailsPerHour && !waits

  await tx.outgoingMail.create({
    data: { id, kind, limit, recipient: to, payload, droppedAt: dropped ? new Date() : null },
  })

  // Queue a job even for a dropped email, or a faster response would reveal the drop. The worker skips such emails.
  const options = { key: `mail:${id}`, urgent: hasMailTrait(kind, 'requested'), ...(waits && next && { runAt: next }) }
  await enqueueJob(tx, 'send-mail', { mailId: id }, options)

  return { id, dropped }
}

/** How many emails a job writes per transaction, which keeps each transaction short. */
export const mailBatchSize = 500

const noneYet = { count: 0, next: null }

/** An email without an hourly limit. */
export type UnlimitedMail = { [K in MailKind]: { kind: K; to: string; payload: MailPayloads[K] } }[MailKind]

/** Like `enqueueMail`. `bulk` emails leave after all others, and never take every connection. */
export async function enqueueMails(
  tx: Tx,
  mails: readonly UnlimitedMail[],
  options: { bulk?: boolean } = {},
): Promise<void> {
  if (mails.length === 0) return

  await enqueueSendJobs(tx, await saveMails(tx, mails), options)
}

/** Queues emails to the list, such as invitations, which wait for the daily limit if there is one. */
export async function enqueueListMails(tx: Tx, mails: readonly UnlimitedMail[]): Promise<void> {
  if (mails.length === 0) return

  const isHeld = (await getEmailsPerDay(tx)) !== null
  const ids = await saveMails(tx, mails, { isToList: true, isHeld })

  if (isHeld) await enqueueJob(tx, 'release-mails', {})
  else await enqueueSendJobs(tx, ids, { bulk: true })
}

async function saveMails(
  tx: Tx,
  mails: readonly UnlimitedMail[],
  flags?: { isToList: boolean; isHeld: boolean },
): Promise<string[]> {
  const rows = mails.map(({ kind, to, payload }) => ({ id: newId(), kind, recipient: to, payload, ...flags }))
  await tx.outgoingMail.createMany({ data: rows })

  return rows.map(({ id }) => id)
}

/** Enqueues the jobs that send these saved emails. */
export async function enqueueSendJobs(tx: Tx, ids: readonly string[], options: { bulk?: boolean }): Promise<void> {
  const jobs = ids.map((id) => ({ payload: { mailId: id }, key: `mail:${id}` }))
  await enqueueJobs(tx, 'send-mail', jobs, options)
}

export async function wasMailQueued<K extends MailKind>(
  tx: Tx,
  { kind, to, payload }: { kind: K; to: string; payload: MailPayloads[K] },
): Promise<boolean> {
  return (await tx.outgoingMail.count({ where: { kind, recipient: to, payload: { equals: payload } } })) > 0
}

export async function wasMailSent<K extends MailKind>(
  tx: Tx,
  { kind, to, payload }: { kind: K; to: string; payload: MailPayloads[K] },
): Promise<boolean> {
  const where = { kind, recipient: to, payload: { equals: payload }, sentAt: { not: null } }
  return (await tx.outgoingMail.count({ where })) > 0
}

/** Whether an email with this kind, recipient and payload was dropped, for exceeding its limit or being out of date. */
export async function wasMailDropped<K extends MailKind>(
  tx: Tx,
  mail: { kind: K; to: string; payload: MailPayloads[K] },
): Promise<boolean> {
  const { kind, to, payload } = mail
  const where = { kind, recipient: to, payload: { equals: payload }, droppedAt: { not: null } }

  return (await tx.outgoingMail.count({ where })) > 0
}

export async function countMailsInLastHour(tx: Tx, kind: MailKind, to: string): Promise<number> {
  const since = new Date(Date.now() - hourMs)
  return tx.outgoingMail.count({ where: { kind, recipient: to, createdAt: { gt: since } } })
}

/**
 * Counts the last hour's emails to an address under one limit, including those dropped as out of date. It takes a lock
 * first, so that parallel requests can't exceed the limit.
 */
async function countMailsTowardLimit(
  tx: Tx,
  to: string,
  limit: MailLimit,
): Promise<{ count: number; next: Date | null }> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended(${`mail:${limit}:${to}`}, 0))`

  const rows = await tx.$queryRaw<{ count: number; next: Date | null }[]>`
    SELECT count(*)::int AS count, min("createdAt") + interval '1 hour' AS next FROM "OutgoingMail"
     WHERE "recipient" = ${to} AND "limit" = ${limit} AND ("droppedAt" IS NULL OR "attempts" > 0)
       AND "createdAt" > clock_timestamp() - interval '1 hour'`
  return rows[0] ?? noneYet
}

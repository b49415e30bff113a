import { db, type Tx } from '#lib/db/client'
import { type OutgoingMail, Prisma } from '#lib/db/generated/client'
import { type PagePosition, pageOf } from '#lib/paging'
import { type MailErrorColumns, type MailFailure, mailErrorColumns } from './rules-delivery-failures.ts'
import { mailKindsWith } from './rules-kind-traits.ts'

export const noFailure = {
  lastError: null,
  errorCause: null,
  errorSetting: null,
  errorCommand: null,
  errorResponse: null,
}

export async function findMail(id: string): Promise<OutgoingMail | null> {
  return db().outgoingMail.findUnique({ where: { id } })
}

/** An email to send. `suppressed` is the reason why its address is blocked, or null. */
export type MailToSend = Pick<OutgoingMail, 'id' | 'kind' | 'recipient' | 'payload' | 'createdAt' | 'releasedAt'> & {
  suppressed: string | null
}

/**
 * Counts a delivery attempt and returns the email; null if it was sent, dropped or deleted. Throws if the database is
 * read-only. Uses a single SQL statement for speed, because thousands of emails may be waiting.
 */
export async function beginDeliveryAttempt(id: string): Promise<MailToSend | null> {
  const rows = await db().$queryRaw<MailToSend[]>`
    UPDATE "OutgoingMail" m SET "attempts" = "attempts" + 1
     WHERE "id" = ${id}::uuid AND "sentAt" IS NULL AND "droppedAt" IS NULL
     RETURNING "id", "kind", "recipient", "payload", "createdAt", "releasedAt",
       (SELECT s."reason" FROM "SuppressedAddress" s WHERE s."email" = m."recipient") AS "suppressed"`
  return rows[0] ?? null
}

/** Finds an email and locks it until commit; null if it was deleted. */
export async function lockMail(tx: Tx, id: string): Promise<OutgoingMail | null> {
  await tx.$queryRaw`SELECT "id" FROM "OutgoingMail" WHERE "id" = ${id}::uuid FOR NO KEY UPDATE`
  return tx.outgoingMail.findUnique({ where: { id } })
}

/** Clears an email's failure, so that it counts as waiting again. */
export async function clearMailFailure(tx: Tx, id: string): Promise<void> {
  await tx.outgoingMail.update({ where: { id }, data: { ...noFailure, failedAt: null } })
}

/** SQL: whether a failed email was requested for an address that doesn't exist. Anyone can type one into a form. */
export const isRequestToDeadAddressSql = Prisma.sql`("kind" = ANY(${mailKindsWith('requested')}::text[])
  AND ("errorCause" IS NOT DISTINCT FROM 'dead-address' OR "recipient" IN (SELECT "email" FROM "SuppressedAddress")))`

/** The SQL condition for failed emails that can be resent. Excludes sign-in emails and addresses that don't work. */
const resendable = () => Prisma.sql`
  "failedAt" IS NOT NULL AND "droppedAt" IS NULL AND "kind" <> ALL(${mailKindsWith('never-resent')}::text[])
  AND "recipient" NOT IN (SELECT "email" FROM "SuppressedAddress") AND NOT ${isRequestToDeadAddressSql}`

export async function countResendableMails(): Promise<number> {
  const rows = await db().$queryRaw<{ count: number }[]>`
    SELECT count(*)::int AS count FROM "OutgoingMail" WHERE ${resendable()}`
  return rows[0]?.count ?? 0
}

/** Clears the failure of all emails that can be resent. Returns their ids, oldest first. */
export async function resetFailedMailsForResend(tx: Tx): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    WITH reopened AS (
      UPDATE "OutgoingMail" SET "failedAt" = NULL, "lastError" = NULL, "errorCause" = NULL, "errorSetting" = NULL,
        "errorCommand" = NULL, "errorResponse" = NULL
       WHERE ${resendable()} RETURNING "id", "createdAt")
    SELECT "id" FROM reopened ORDER BY "createdAt", "id"`
  return rows.map(({ id }) => id)
}

export type MailCount = { kind: string; sent: number; failed: number; dropped: number; waiting: number }

/** Counts the emails of the last 30 days by kind. Older records are deleted. */
export async function countMails(): Promise<MailCount[]> {
  return db().$queryRaw<MailCount[]>`
    SELECT "kind", count("sentAt")::int AS sent, count(*) FILTER (WHERE "failedAt" IS NOT NULL)::int AS failed,
      count(*) FILTER (WHERE "droppedAt" IS NOT NULL)::int AS dropped,
      count(*) FILTER (WHERE mail_is_waiting("OutgoingMail"))::int AS waiting
    FROM "OutgoingMail" GROUP BY "kind" ORDER BY count(*) DESC, "kind"`
}

export async function recordAttemptResult(
  id: string,
  end: { sent: true; response: string | null } | { dropped: true } | { failure: MailFailure; final: boolean },
): Promise<void> {
  const now = new Date()
  const data =
    'sent' in end
      ? { ...noFailure, sentAt: now, failedAt: null, droppedAt: null, response: end.response }
      : 'dropped' in end
        ? { droppedAt: now }
        : {
            ...noFailure,
            ...end.failure,
            lastError: end.failure.lastError.slice(0, 500),
            ...(end.final && { failedAt: now }),
          }
  // Uses `updateMany`, because `update` throws if this row was deleted with its recipient in the meantime.
  await db().outgoingMail.updateMany({ where: { id }, data })
}

export async function deleteMail(id: string): Promise<void> {
  await db().outgoingMail.deleteMany({ where: { id } })
}

export type FailedRow = Pick<OutgoingMail, 'id' | 'kind' | 'recipient' | 'failedAt' | 'lastError'>

const pageSize = 50

/** One page of the undeliverable emails, newest first. Returns the last page if page `wanted` doesn't exist. */
export async function listFailedMails(
  wanted: number,
): Promise<PagePosition & { mails: (FailedRow & MailErrorColumns)[] }> {
  const where = { failedAt: { not: null } }
  const { page, pages, offset } = pageOf(await db().outgoingMail.count({ where }), wanted, pageSize)
  const mails = await db().outgoingMail.findMany({
    where,
    select: { id: true, kind: true, recipient: true, failedAt: true, lastError: true, ...mailErrorColumns },
    orderBy: [{ failedAt: 'desc' }, { id: 'asc' }],
    take: pageSize,
    skip: offset,
  })
  return { mails, page, pages }
}

/** Adds an email to the local mailbox, unless one with the same Message-ID is already there. */
export async function addToLocalMailbox(mail: {
  id: string
  recipient: string
  subject: string
  text: string
  html: string
  attachments: LocalAttachment[]
  headers: Record<string, string>
}): Promise<void> {
  await db().localMail.createMany({ data: [mail], skipDuplicates: true })
}

export async function countLocalMail(): Promise<number> {
  return db().localMail.count()
}

export type LocalAttachment = { filename: string; contentType: string; content: string }

/** Emails in the local mailbox, newest first, optionally only those to one address. */
export async function listLocalMail({ to, skip = 0, take }: { to?: string | undefined; skip?: number; take: number }) {
  const where = to === undefined ? {} : { recipient: to }
  const rows = await db().localMail.findMany({ where, orderBy: [{ createdAt: 'desc' }, { id: 'desc' }], skip, take })
  return rows.map(({ recipient, attachments, headers, ...row }) => ({
    ...row,
    to: recipient,
    attachments: attachments as LocalAttachment[],
    headers: headers as Record<string, string>,
  }))
}

/** How many send times can be reserved ahead. A reservation further out comes from a wrong clock, and is ignored. */
const maxReservedSlots = 200

/**
 * Reserves a time to send one email, and returns how many ms to wait for it. All processes share one row, so that
 * together they send at most `perSecond` emails a second.
 */
export async function reserveSendSlot(perSecond: number): Promise<number> {
  const gap = Math.ceil(1_000 / perSecond)
  // The statement reads the clock again at the end, because it may have waited for the row lock.
  const rows = await db().$queryRaw<{ wait: number }[]>`
    WITH clock AS (SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
    INSERT INTO "RateLimit" AS l ("key", "points", "expire") SELECT 'mail-pace', 0, now + ${gap} FROM clock
    ON CONFLICT ("key") DO UPDATE SET "expire" = excluded."expire"
      + CASE WHEN l."expire" BETWEEN excluded."expire" - ${gap} AND excluded."expire" + ${maxReservedSlots * gap}
             THEN l."expire" - excluded."expire" + ${gap} ELSE 0 END
    RETURNING (l."expire" - ${gap} - (extract(epoch FROM clock_timestamp()) * 1000)::bigint)::int AS wait`
  return Math.max(0, rows[0]?.wait ?? 0)
}

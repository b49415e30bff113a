import { db, readDatabaseTime, type Tx } from '#lib/db/client'
import { isId } from '#lib/ids'
import type { FailedDelivery } from './rules-bounce.ts'
import type { MailFailure } from './rules-delivery-failures.ts'
import { noFailure } from './store.ts'

/** Stops all email to the recipient and pauses their subscription, unless their data was deleted. Idempotent. */
export async function suppressRecipient(tx: Tx, mailId: string, reason: string): Promise<void> {
  const email = (await tx.outgoingMail.findUnique({ where: { id: mailId } }))?.recipient
  if (!email) return
  await tx.suppressedAddress.upsert({ where: { email }, create: { email, reason }, update: { reason } })
  const data = { endedAt: await readDatabaseTime(tx), undeliverable: true }
  await tx.subscription.updateMany({ where: { email, OR: [{ endedAt: null }, { pausedByBlock: true }] }, data })
}

export type SuppressedRecipient = { email: string; reason: string; createdAt: Date }

/** Lists blocked addresses, latest first. Subscriptions that earlier releases paused may get a default reason. */
export async function listSuppressedAddresses(): Promise<SuppressedRecipient[]> {
  return db().$queryRaw<SuppressedRecipient[]>`
    SELECT "email", coalesce(a."reason", 'The mail server refused an email to this subscriber.') AS "reason",
           coalesce(a."createdAt", s."endedAt") AS "createdAt"
      FROM "SuppressedAddress" a FULL JOIN (SELECT * FROM "Subscription" WHERE "undeliverable") s USING ("email")
     ORDER BY "createdAt" DESC, "email" LIMIT 200`
}

/**
 * Finds which of our emails bounced, given the candidate ids from the bounce. Also searches the stored SMTP responses,
 * because Amazon SES replaces our Message-ID with the id in its response.
 */
export async function findBouncedMailId(tx: Tx, ids: readonly string[]): Promise<string | null> {
  if (ids.length === 0) return null
  const own = await tx.outgoingMail.findFirst({ where: { id: { in: ids.filter(isId) } }, select: { id: true } })
  if (own) return own.id
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT "id" FROM "OutgoingMail" WHERE string_to_array(lower("response"), ' ') && ${ids}::text[] LIMIT 2`
  // Several matches mean that the candidate is a common word in SMTP responses, not an id.
  return rows.length === 1 ? (rows[0]?.id ?? null) : null
}

export async function markBounced(tx: Tx, id: string, failure: MailFailure): Promise<void> {
  await tx.outgoingMail.updateMany({
    where: { id },
    data: { ...noFailure, ...failure, sentAt: null, failedAt: await readDatabaseTime(tx) },
  })
}

export async function listFailuresSinceLastDelivery(tx: Tx, mailId: string): Promise<FailedDelivery[]> {
  return tx.$queryRaw`
    WITH theirs AS (
      SELECT * FROM "OutgoingMail" WHERE "recipient" = (SELECT "recipient" FROM "OutgoingMail" WHERE "id" = ${mailId}::uuid))
    SELECT "failedAt", "errorResponse" FROM theirs
     WHERE "failedAt" IS NOT NULL AND "errorResponse" IS NOT NULL
       AND "createdAt" > ALL (SELECT "createdAt" FROM theirs WHERE "sentAt" IS NOT NULL)`
}

import { db, readDatabaseTime, type Tx } from '#lib/db/client'
import { type OptOut, Prisma, type Subscription, type SubscriptionRequest } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { pageOf } from '#lib/paging'
import type {
  FormSource,
  Subscriber,
  SubscriberFilter,
  SubscribersPage,
  SubscribersQuery,
  SubscriptionSource,
  UnconfirmedImports,
} from './view.ts'

export async function createSubscriptionRequest(
  tx: Tx,
  request: { email: string; source: FormSource | 'api' },
): Promise<string> {
  const id = newId()
  await tx.subscriptionRequest.create({ data: { id, ...request } })
  return id
}

export async function findSubscriptionRequest(tx: Tx, id: string): Promise<SubscriptionRequest | null> {
  return tx.subscriptionRequest.findUnique({ where: { id } })
}

/** Deletes the requests with which organizers asked this address to subscribe. Returns whether there were any. */
export async function deleteRequestsOfOrganizers(tx: Tx, email: string): Promise<boolean> {
  return (await tx.subscriptionRequest.deleteMany({ where: { email, importedFrom: { not: null } } })).count > 0
}

export type ConsentProof = {
  email: string
  source: SubscriptionSource
  askedAt: Date
  confirmedAt: Date
  confirmedFrom: string | null
  importedFrom?: string | null
  name?: string | null
}

/**
 * Creates or resumes a subscription. An active subscription keeps its original proof of consent, unless it was
 * imported: then the new proof replaces the organizer's statement that the person agreed.
 */
export async function upsertSubscription(tx: Tx, agreement: ConsentProof): Promise<void> {
  await tx.subscription.createMany({ data: [{ id: newId(), ...agreement }], skipDuplicates: true })
  const formerIds = (await deleteOptOuts(tx, [agreement.email])).flatMap((optOut) => optOut.formerIds)
  if (formerIds.length > 0)
    await tx.subscription.update({ where: { email: agreement.email }, data: { formerIds: { push: formerIds } } })
  const { name, ...proof } = agreement
  await tx.subscription.updateMany({
    where: { email: agreement.email, OR: [{ endedAt: { not: null } }, { source: 'import' }] },
    data: {
      importedFrom: null,
      ...proof,
      ...(name && { name }),
      endedAt: null,
      undeliverable: false,
      wasRegularOf: [],
    },
  })
}

async function deleteOptOuts(tx: Tx, emails: string[]): Promise<Omit<OptOut, 'emailHash'>[]> {
  return tx.$queryRaw`
    DELETE FROM "OptOut" WHERE "emailHash" IN (SELECT email_hash(unnest(${emails}::text[]))) RETURNING "endedAt", "formerIds"`
}

const byIdOrFormerId = (id: string) => ({ OR: [{ id }, { formerIds: { has: id } }] })

/** The subscription with this id or former id, locked until commit. */
export async function lockSubscription(tx: Tx, id: string): Promise<Subscription | null> {
  await tx.$queryRaw`SELECT "id" FROM "Subscription" WHERE "id" = ${id}::uuid OR ${id}::uuid = ANY("formerIds") FOR NO KEY UPDATE`
  return tx.subscription.findFirst({ where: byIdOrFormerId(id) })
}

export async function findSubscription(id: string, tx: Tx = db()): Promise<Subscription | null> {
  return tx.subscription.findFirst({ where: byIdOrFormerId(id) })
}

/** An address's subscription, if unsubscribing ended being a regular. Only then does a past guest's link offer Undo. */
export async function findOptOutOfRegular(tx: Tx, email: string): Promise<Subscription | null> {
  return tx.subscription.findFirst({ where: { email, wasRegularOf: { isEmpty: false } } })
}

export async function findActiveSubscriptionId(tx: Tx, email: string): Promise<string | null> {
  return (await tx.subscription.findUnique({ where: { email, endedAt: null }, select: { id: true } }))?.id ?? null
}

export async function restoreSubscription(tx: Tx, id: string): Promise<void> {
  await tx.subscription.update({ where: { id }, data: { endedAt: null, wasRegularOf: [] } })
}

/** Ends an address's subscription, even one that a bounce or a block has paused, so that it can't resume. False if it had ended. */
export async function endSubscriptionOf(tx: Tx, email: string, now: Date): Promise<boolean> {
  const { count } = await tx.subscription.updateMany({
    where: { email, OR: [{ endedAt: null }, { undeliverable: true }, { pausedByBlock: true }] },
    data: { endedAt: now, undeliverable: false },
  })
  return count > 0
}

/** Ends the subscriptions that a block has paused, so that unblocking doesn't resume them. */
export async function endPausedSubscriptions(tx: Tx, emails: readonly string[]): Promise<void> {
  await tx.$executeRaw`UPDATE "Subscription" SET "endedAt" = clock_timestamp() WHERE "pausedByBlock" AND "email" = ANY(${emails}::text[])`
}

/** Records that an email address wants no emails about future events, whether or not it has subscribed. Idempotent. */
export async function optOutOfEmails(tx: Tx, email: string, now: Date): Promise<void> {
  const declined = { id: newId(), email, source: 'event', askedAt: now, confirmedAt: now, endedAt: now }
  await tx.subscription.createMany({ data: [declined], skipDuplicates: true })
  await endSubscriptionOf(tx, email, now)
}

export async function findUnsubscribedAt(tx: Tx, email: string): Promise<Date | null> {
  const [row] = await tx.$queryRaw<{ endedAt: Date | null }[]>`
    SELECT coalesce((SELECT "endedAt" FROM "Subscription" WHERE "email" = ${email} AND NOT "undeliverable" AND NOT "pausedByBlock"),
      (SELECT "endedAt" FROM "OptOut" WHERE "emailHash" = email_hash(${email}))) AS "endedAt"`
  return row?.endedAt ?? null
}

/** Whether an email address gets no bulk emails, because its owner unsubscribed or emails to it bounced. */
export async function hasUnsubscribed(tx: Tx, email: string): Promise<boolean> {
  const [row] = await tx.$queryRaw<{ has: boolean }[]>`SELECT has_unsubscribed(${email}) AS "has"`
  return row?.has === true
}

/** Deletes the subscriptions, requests and invitations of these email addresses. Subscribers count as unsubscribed afterward. Idempotent. */
export async function deleteSubscriptionsOf(tx: Tx, emails: readonly string[]): Promise<void> {
  const where = { email: { in: [...emails] } }
  for (const email of emails) await endSubscriptionOf(tx, email, await readDatabaseTime(tx))
  await tx.subscriptionRequest.deleteMany({ where })
  await tx.subscription.deleteMany({ where })
  await tx.invitation.deleteMany({ where })
  await tx.notesRequest.deleteMany({ where: { ...where, afterNo: true } })
  await deleteStoppedSeriesOfUnknownEmails(tx)
}

/** Which series an address has stopped is kept only as long as its account or its subscription. */
export async function deleteStoppedSeriesOfUnknownEmails(tx: Tx): Promise<void> {
  await tx.$executeRaw`
    DELETE FROM "StoppedSeries" stopped
     WHERE NOT EXISTS (SELECT FROM "Person" p WHERE p."email" = stopped."email")
       AND NOT EXISTS (SELECT FROM "Subscription" s WHERE s."email" = stopped."email")`
}

/** Moves a subscription or opt-out to a new email address. If both addresses have one, the more recent one is kept. */
export async function moveSubscription(tx: Tx, change: { oldEmail: string; newEmail: string }): Promise<void> {
  const { oldEmail, newEmail } = change
  const emails = [oldEmail, newEmail]
  // Delete both addresses' subscriptions; the one to keep is recreated below. If its owner had unsubscribed, deleting a
  // subscription makes a database trigger save an opt-out, which `deleteOptOuts` then returns.
  await tx.$executeRaw`SELECT FROM "Subscription" WHERE "email" = ANY(${emails}) FOR UPDATE`
  const rows = await tx.subscription.findMany({ where: { email: { in: emails } } })
  await tx.subscription.deleteMany({ where: { id: { in: rows.map(({ id }) => id) } } })
  const optOuts = await deleteOptOuts(tx, emails)
  const formerIds = [
    ...new Set([...rows.map(({ id }) => id), ...[...rows, ...optOuts].flatMap((row) => row.formerIds)]),
  ]
  const [latest] = rows.toSorted((a, b) => b.confirmedAt.getTime() - a.confirmedAt.getTime())
  const [optOut] = optOuts.toSorted((a, b) => b.endedAt.getTime() - a.endedAt.getTime())
  if (!latest) {
    if (optOut)
      await tx.$executeRaw`INSERT INTO "OptOut" VALUES (email_hash(${newEmail}), ${optOut.endedAt}, ${formerIds}::uuid[])`
    return
  }
  const endedAt = optOut && optOut.endedAt >= latest.confirmedAt ? optOut.endedAt : null
  // Clear the bounce flag: the new address works, since its owner has just received the confirmation link.
  await tx.subscription.create({ data: { ...latest, email: newEmail, endedAt, undeliverable: false, formerIds } })
}

const pageSize = 50

/** SQL subquery for all subscriptions. The account's name takes precedence over the name from an imported list. */
const subscribers = Prisma.sql`(
  SELECT s."id", s."email", s."source", s."importedFrom", coalesce(nullif(p."name", ''), s."name") AS "name", s."askedAt",
         s."confirmedAt", s."confirmedFrom", s."endedAt", s."undeliverable", s."pausedByBlock"
    FROM "Subscription" s LEFT JOIN "Person" p ON p."email" = s."email") s`

const filterConditions: Record<SubscriberFilter, Prisma.Sql> = {
  subscribed: Prisma.sql`"endedAt" IS NULL`,
  ended: Prisma.sql`"endedAt" IS NOT NULL`,
}

async function countSubscribersWhere(where: Prisma.Sql): Promise<number> {
  const [row] = await db().$queryRaw<
    { count: number }[]
  >`SELECT count(*)::int AS count FROM ${subscribers} WHERE ${where}`
  return row?.count ?? 0
}

/** One page of matches by email address or name, newest first. A page number beyond the end returns the last page. */
export async function searchSubscribers({ search, show, page: wanted }: SubscribersQuery): Promise<SubscribersPage> {
  const like = `%${search.replace(/[\\%_]/g, '\\$&')}%`
  const where = search
    ? Prisma.sql`${filterConditions[show]} AND ("email" ILIKE ${like} OR "name" ILIKE ${like})`
    : filterConditions[show]
  const [found, subscribed, ended, unconfirmed] = await Promise.all([
    countSubscribersWhere(where),
    countSubscribersWhere(filterConditions.subscribed),
    countSubscribersWhere(filterConditions.ended),
    countUnconfirmedSubscribers(),
  ])
  const { page, pages, offset } = pageOf(found, wanted, pageSize)
  const rows = await db().$queryRaw<Subscriber[]>`
    SELECT * FROM ${subscribers} WHERE ${where}
     ORDER BY coalesce("endedAt", "confirmedAt") DESC, "email" LIMIT ${pageSize} OFFSET ${offset}`
  return { subscribers: rows, page, pages, found, counts: { subscribed, ended }, unconfirmed }
}

/** The number of email addresses that were entered in a subscribe form and never confirmed. */
export async function countUnconfirmedSubscribers(): Promise<number> {
  const rows = await db().$queryRaw<{ count: number }[]>`
    SELECT count(DISTINCT r."email")::int AS count FROM "SubscriptionRequest" r
     WHERE r."importedFrom" IS NULL AND NOT EXISTS (SELECT 1 FROM "Subscription" s WHERE s."email" = r."email"
       AND (s."endedAt" IS NULL OR s."confirmedAt" >= r."createdAt"))`
  return rows[0]?.count ?? 0
}

export async function findSubscriberByEmail(email: string): Promise<Subscriber | null> {
  const [row] = await db().$queryRaw<Subscriber[]>`SELECT * FROM ${subscribers} WHERE "email" = ${email}`
  return row ?? null
}

/** Every subscription, newest first. */
export async function listSubscribers(): Promise<Subscriber[]> {
  return db().$queryRaw`SELECT * FROM ${subscribers} ORDER BY "confirmedAt" DESC, "id"`
}

/** Searches the imported people who haven't confirmed a subscription. Returns their count and up to 500 addresses. */
export async function listUnconfirmedImportedPeople(search: string): Promise<UnconfirmedImports> {
  const rows = await db().$queryRaw<{ email: string; count: number }[]>`
    SELECT r."email", count(*) OVER ()::int AS count FROM "SubscriptionRequest" r
     WHERE r."importedFrom" IS NOT NULL AND strpos(r."email", lower(${search})) > 0
       AND NOT EXISTS (SELECT 1 FROM "Subscription" s WHERE s."email" = r."email")
     ORDER BY r."email" LIMIT 500`
  return { count: rows[0]?.count ?? 0, emails: rows.map(({ email }) => email) }
}

/** Where a subscriber was imported from; null if they confirmed themselves. */
export async function findImportSource(tx: Tx, id: string): Promise<string | null> {
  return (await tx.subscription.findUnique({ where: { id, source: 'import' } }))?.importedFrom ?? null
}

import type { HeldItem } from '#lib/db/backup/record-restore'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { deleteUnlockedJobs } from '#lib/db/job-queue-sql'
import { noFailure } from './store.ts'

// SQL for the emails that the daily limit holds back. In each condition, `m` is the email.

const isHeld = Prisma.sql`(m."isHeld" AND m."droppedAt" IS NULL)`

/** Until commit, no one else releases held emails, on any server. */
export async function lockHeldMails(tx: Tx): Promise<void> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended('held-mails', 0))`
}

/** Until commit, held emails stay held. Several transactions can ask for that at once. */
export async function pauseReleaseOfMails(tx: Tx): Promise<void> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock_shared(hashtextextended('held-mails', 0))`
}

const hasStartedSinceQueued = Prisma.sql`e."startsAt" BETWEEN m."createdAt" AND now()`

/** It will be dropped when its turn comes, unless its event is restored or moved first. */
const isOutdatedInvitation = Prisma.sql`(m."kind" = 'event-announced' AND NOT EXISTS (
  SELECT FROM "Event" e WHERE e."id" = (m."payload"->>'eventId')::uuid AND event_is_published_and_upcoming(e, now())
     AND NOT ${hasStartedSinceQueued}))`

/** `sent` in the last 24 hours, including emails that bounced afterward. `queued` ones are about to be sent or retried. */
export type DailyMailCounts = { sent: number; queued: number; held: number }

export async function countDailyMails(tx: Tx): Promise<DailyMailCounts> {
  // Retries end within three days. The bound keeps an email whose job has died from using up the limit for a month.
  const [counts] = await tx.$queryRaw<[DailyMailCounts]>`
    SELECT count(*) FILTER (WHERE m."sentAt" > now() - interval '24 hours'
             OR m."response" IS NOT NULL AND m."failedAt" > now() - interval '24 hours')::int AS "sent",
           count(*) FILTER (WHERE mail_is_waiting(m) AND NOT m."isHeld"
             AND mail_queued_at(m) > now() - interval '3 days')::int AS "queued",
           count(*) FILTER (WHERE ${isHeld} AND NOT ${isOutdatedInvitation})::int AS "held"
      FROM "OutgoingMail" m`
  return counts
}

const isCancellation = Prisma.sql`(m."payload" @> '{"news": "cancelled"}'
  OR m."payload" @> '{"parts": [{"payload": {"news": "cancelled"}}]}')`

const isChange = Prisma.sql`m."kind" IN ('invitation-changed', 'series-changed')`

/** SQL for the start of the upcoming event that an invitation, a message or an import's request is about. Otherwise null. */
const upcomingStart = Prisma.sql`(SELECT e."startsAt" FROM "Event" e
  WHERE event_is_published(e) AND e."startsAt" > now() AND e."id" = CASE m."kind"
    WHEN 'event-announced' THEN (m."payload"->>'eventId')::uuid
    WHEN 'guest-message' THEN (SELECT "eventId" FROM "GuestMessage" WHERE "id" = (m."payload"->>'messageId')::uuid)
    WHEN 'guest-asked' THEN (SELECT "eventId" FROM "RsvpRequest" WHERE "id" = (m."payload"->>'requestId')::uuid) END)`

/** SQL for since when an email waits. All batches of one invitation or message count from the first. */
const waitsSince = Prisma.sql`CASE WHEN m."kind" IN ('event-announced', 'guest-message')
  THEN min(m."createdAt") OVER (PARTITION BY m."kind", m."payload"->>'eventId', m."payload"->>'messageId')
  ELSE m."createdAt" END`

/**
 * The ids of the next `count` held emails, or of all, in the order to send them: cancellations, other changes, those
 * about upcoming events by their start, then the oldest. The recipients of one invitation or message are shuffled,
 * so that the same people aren't last every time.
 */
export async function listNextHeldMails(tx: Tx, count: number | null): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT m."id" FROM "OutgoingMail" m WHERE ${isHeld}
     ORDER BY ${isCancellation} DESC, ${isChange} DESC, ${upcomingStart}, ${waitsSince}, random()
     LIMIT ${count}`
  return rows.map(({ id }) => id)
}

/** The held invitations whose event has started while they waited. Releasing them drops them. */
export async function listInvitationsPastStart(tx: Tx): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT m."id" FROM "OutgoingMail" m WHERE ${isHeld} AND m."kind" = 'event-announced'
       AND EXISTS (SELECT FROM "Event" e WHERE e."id"::text = m."payload"->>'eventId' AND ${hasStartedSinceQueued})`
  return rows.map(({ id }) => id)
}

/** How many held emails `listNextHeldMails` puts before a new one about an upcoming event with this start. */
export async function countHeldMailsBefore(tx: Tx, startsAt: Date): Promise<number> {
  const [{ count }] = await tx.$queryRaw<[{ count: number }]>`
    SELECT count(*)::int FROM "OutgoingMail" m WHERE ${isHeld} AND (${isChange} OR ${upcomingStart} <= ${startsAt})`
  return count
}

export async function markMailsReleased(tx: Tx, ids: readonly string[]): Promise<void> {
  await tx.$executeRaw`
    UPDATE "OutgoingMail" m SET "isHeld" = false, "releasedAt" = now() WHERE m."id" = ANY(${ids}::uuid[]) AND ${isHeld}`
}

/** Holds the emails to the list that already have a job, except those that are being sent at this moment. */
export async function holdQueuedListMails(tx: Tx): Promise<void> {
  const queued = await tx.$queryRaw<{ key: string }[]>`
    SELECT 'mail:' || m."id" AS "key" FROM "OutgoingMail" m WHERE m."isToList" AND NOT m."isHeld" AND mail_is_waiting(m)`
  const keys = queued.map(({ key }) => key)

  const ids = (await deleteUnlockedJobs<{ mailId: string }>(tx, keys)).map(({ mailId }) => mailId)
  await tx.outgoingMail.updateMany({ where: { id: { in: ids } }, data: { ...noFailure, isHeld: true } })
}

/**
 * Marks the waiting emails of messages and invitations as failed, so that they go out only if an organizer sends them
 * again. An organizer's test is left alone. No worker may be running.
 */
export async function failWaitingMailsAfterRestore(tx: Tx): Promise<HeldItem[]> {
  const groups = await tx.$queryRaw<(HeldItem & { keys: string[] })[]>`
    WITH failed AS (
      UPDATE "OutgoingMail" m
         SET "failedAt" = now(), "lastError" = 'We held it after a restore, since it may have gone out already.',
             "errorCause" = NULL, "errorSetting" = NULL, "errorCommand" = NULL, "errorResponse" = NULL,
             "isHeld" = false, "releasedAt" = CASE WHEN m."isHeld" THEN now() ELSE m."releasedAt" END
       WHERE mail_is_waiting(m) AND (m."kind" = 'guest-message' AND NOT m."payload" ? 'test'
          OR m."kind" = 'event-announced' AND m."payload" ? 'subscriptionId')
      RETURNING m."id", m."kind", m."payload")
    SELECT CASE "kind" WHEN 'guest-message' THEN 'message' ELSE 'invitation' END AS "kind",
           coalesce("payload"->>'messageId', "payload"->>'eventId') AS "id", count(*)::int AS "waiting",
           array_agg('mail:' || "id") AS "keys"
      FROM failed GROUP BY 1, 2 ORDER BY 1 DESC, 2`

  await deleteUnlockedJobs(
    tx,
    groups.flatMap(({ keys }) => keys),
  )
  return groups.map(({ kind, id, waiting }) => ({ kind, id, waiting }))
}

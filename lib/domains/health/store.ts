import { db, type Tx } from '#lib/db/client'
import { type BackupState, Prisma } from '#lib/db/generated/client'
import { attemptedMailIdsSql, queueStatsSql } from '#lib/db/job-queue-sql'
import { livenessLockNamespace } from '#lib/jobs/dead-worker-detection'
import { dayMs } from '#lib/time/lengths'
import type { MailFailureGroup, Problem } from './rules.ts'

/**
 * Statistics of the job queue, with times in seconds. A worker locks a job to run it. `oldest` is how long the oldest
 * due job has waited, not counting bulk jobs and webhooks. `longestWait` is the wait of the oldest due job that is not locked.
 * `sinceLastLock` is the time since a worker last locked a job that is still running.
 */
export type QueueRow = {
  workers: number
  waiting: number
  failed: number
  /** Jobs that are running or have failed at least once. */
  attempted: number
  oldest: number
  longestWait: number
  sinceLastLock: number | null
  /** The time since the reminders were last scheduled, which happens every five minutes. */
  sinceSchedule: number | null
}

export function readQueueStats(): Promise<QueueRow[]> {
  // Count the workers by their advisory locks: every live worker, in any process, holds one (lib/jobs/dead-worker-detection.ts).
  return db().$queryRaw<QueueRow[]>`
    SELECT (SELECT count(*)::int FROM pg_locks WHERE locktype = 'advisory' AND classid = ${livenessLockNamespace}::oid AND objsubid = 2 AND granted
              AND database = (SELECT oid FROM pg_database WHERE datname = current_database())) AS "workers", stats.*
      FROM (${Prisma.raw(queueStatsSql)}) AS stats`
}

/**
 * Groups the emails that await a retry by their failure, largest group first. Compares only the SMTP reply code,
 * because the rest of a response often has an id for each email. The query starts from the failed jobs, so that a
 * healthy site reads no email rows.
 */
export function readMailFailureGroups(): Promise<MailFailureGroup[]> {
  return db().$queryRaw<MailFailureGroup[]>`
    WITH sent AS (SELECT max("sentAt") AS at FROM "OutgoingMail")
    SELECT min("lastError") AS "reason", count(*)::int AS "count", min(queued.at) AS "since",
           "errorCause" AS "cause", "errorSetting" AS "setting", "errorCommand" AS "command",
           min("errorResponse") AS "response",
           count(DISTINCT "recipient") FILTER (WHERE queued.at > coalesce((SELECT at FROM sent), '-infinity'))::int AS "recipients",
           (SELECT at FROM sent) AS "lastSentAt"
      FROM "OutgoingMail", LATERAL (SELECT mail_queued_at("OutgoingMail") AS at) queued
     WHERE "id" = ANY(ARRAY(${Prisma.raw(attemptedMailIdsSql)}))
       AND "lastError" IS NOT NULL AND mail_is_waiting("OutgoingMail")
     GROUP BY "errorCause", "errorSetting", "errorCommand", coalesce(left("errorResponse", 3), "lastError")
     ORDER BY count(*) DESC, "reason"`
}

/** The state of backups. Null before the first attempt. */
export function readBackupState(): Promise<BackupState | null> {
  return db().backupState.findUnique({ where: { id: 1 } })
}

/**
 * Claims the backup for this worker until `until`, if it is due. Returns true for only one of several workers.
 * @param latest - a due time after this was set by a wrong clock, and is ignored
 */
export async function acquireBackupLease(now: Date, until: Date, latest: Date): Promise<boolean> {
  const claimed = await db().$executeRaw`
    INSERT INTO "BackupState" AS s ("dueAt") VALUES (${until})
    ON CONFLICT ("id") DO UPDATE SET "dueAt" = ${until} WHERE s."dueAt" <= ${now} OR s."dueAt" > ${latest}`
  return claimed === 1
}

/**
 * Gives up this worker's claim after a failed or aborted backup, and sets when the next one is due. Does nothing if
 * `npm run backup` has run since the claim was made.
 */
export async function releaseBackupLease(until: Date, data: { dueAt: Date; error?: string }): Promise<void> {
  await db().backupState.updateMany({ where: { dueAt: until }, data })
}

/** Saves the current problems, and deletes those that no server has seen since `goneSince`. */
export async function saveHealthProblems(
  tx: Tx,
  problems: readonly Problem[],
  now: Date,
  goneSince: Date,
): Promise<void> {
  for (const { check, title, advice } of problems)
    await tx.$executeRaw`
      INSERT INTO "SiteProblem" ("name", "title", "advice", "foundAt", "seenAt") VALUES (${check}, ${title}, ${advice}, ${now}, ${now})
      ON CONFLICT ("name") DO UPDATE SET "title" = ${title}, "advice" = ${advice}, "seenAt" = ${now}`
  await tx.siteProblem.deleteMany({ where: { seenAt: { lt: goneSince } } })
}

/** Marks a problem as reported to organizers, unless it was found after the time `foundBy`. Does so once a week at most, and returns whether it did. */
export async function markProblemReported(tx: Tx, name: string, now: Date, foundBy: Date): Promise<boolean> {
  const weekAgo = new Date(now.getTime() - 7 * dayMs)
  const where = { name, OR: [{ toldAt: null }, { toldAt: { lte: weekAgo } }], foundAt: { lte: foundBy } }
  return (await tx.siteProblem.updateMany({ where, data: { toldAt: now } })).count === 1
}

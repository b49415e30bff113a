import { db, type Tx } from '../db/client.ts'
import { type BackupState, Prisma } from '../db/generated/client.ts'
import { attemptedMailIdsSql, queueStatsSql } from '../db/queue-tables.ts'
import { livenessSpace } from '../jobs/liveness.ts'
import type { Problem, Refusal } from './rules.ts'

/** Ages are in seconds. `untaken`: age of the oldest unlocked job; `taken`: time since the latest unfinished job was locked. */
export type QueueRow = {
  workers: number
  waiting: number
  failed: number
  oldest: number
  untaken: number
  taken: number | null
}

/** The live workers and the jobs that are due, in one row. */
export function readQueue(): Promise<QueueRow[]> {
  // Every live worker, in any process, holds an advisory lock (lib/jobs/liveness.ts).
  return db().$queryRaw<QueueRow[]>`
    SELECT (SELECT count(*)::int FROM pg_locks WHERE locktype = 'advisory' AND classid = ${livenessSpace}::oid AND objsubid = 2 AND granted
              AND database = (SELECT oid FROM pg_database WHERE datname = current_database())) AS "workers", stats.*
      FROM (${Prisma.raw(queueStatsSql)}) AS stats`
}

/**
 * The emails that wait for another attempt, by reason, the most frequent first. Starts from the failed jobs, so that a healthy
 * site reads no emails. A server's own words often have an id for each email, so one of them stands for all.
 */
export function readRefusals(): Promise<Refusal[]> {
  return db().$queryRaw<Refusal[]>`
    WITH sent AS (SELECT max("sentAt") AS at FROM "OutgoingMail")
    SELECT min("lastError") AS "reason", count(*)::int AS "count", min("createdAt") AS "since",
           "errorCause" AS "cause", "errorSetting" AS "setting", "errorCommand" AS "command",
           count(DISTINCT "recipient") FILTER (WHERE "createdAt" > coalesce((SELECT at FROM sent), '-infinity'))::int AS "recipients",
           (SELECT at FROM sent) AS "lastSentAt"
      FROM "OutgoingMail"
     WHERE "id" = ANY(ARRAY(${Prisma.raw(attemptedMailIdsSql)}))
       AND "lastError" IS NOT NULL AND num_nonnulls("sentAt", "failedAt", "droppedAt") = 0
     GROUP BY "errorCause", "errorSetting", "errorCommand", coalesce(left("errorResponse", 3), "lastError")
     ORDER BY count(*) DESC, "reason"`
}

/** Null before the first attempt at a backup. */
export function readBackupState(): Promise<BackupState | null> {
  return db().backupState.findUnique({ where: { id: 1 } })
}

/**
 * Claims the backup that is due, until `until`. Of several workers, one gets true.
 * @param latest - a later due time is from a clock that was wrong, and does not count
 */
export async function claimBackup(now: Date, until: Date, latest: Date): Promise<boolean> {
  const claimed = await db().$executeRaw`
    INSERT INTO "BackupState" AS s ("dueAt") VALUES (${until})
    ON CONFLICT ("id") DO UPDATE SET "dueAt" = ${until} WHERE s."dueAt" <= ${now} OR s."dueAt" > ${latest}`
  return claimed === 1
}

/** Ends the claim that lasts until `until` without a backup. Does nothing if the command has made one since. */
export async function releaseBackup(until: Date, data: { dueAt: Date; error?: string }): Promise<void> {
  await db().backupState.updateMany({ where: { dueAt: until }, data })
}

/** Records that these problems exist now, and forgets those that no server has seen since `goneSince`. */
export async function saveProblems(tx: Tx, problems: readonly Problem[], now: Date, goneSince: Date): Promise<void> {
  for (const { check, title, advice } of problems)
    await tx.$executeRaw`
      INSERT INTO "SiteProblem" ("name", "title", "advice", "foundAt", "seenAt") VALUES (${check}, ${title}, ${advice}, ${now}, ${now})
      ON CONFLICT ("name") DO UPDATE SET "title" = ${title}, "advice" = ${advice}, "seenAt" = ${now}`
  await tx.siteProblem.deleteMany({ where: { seenAt: { lt: goneSince } } })
}

/** Marks a problem as told if it was found by `foundBy`. True only once for each. */
export async function markTold(tx: Tx, name: string, now: Date, foundBy: Date): Promise<boolean> {
  const where = { name, toldAt: null, foundAt: { lte: foundBy } }
  return (await tx.siteProblem.updateMany({ where, data: { toldAt: now } })).count === 1
}

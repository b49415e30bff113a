import type { JobHelpers } from 'graphile-worker'
import type { Client, Pool } from 'pg'
import type { Tx } from './client.ts'

// All SQL on graphile-worker's private tables, which any of its releases may change. Check this file when you upgrade it.
// It uses `_private_jobs`, `_private_tasks`, `_private_job_queues` and `_private_known_crontabs`.
// It relies on this behavior of version 0.18:
// - Locking a job sets `locked_at` and `locked_by` (the id of a worker or pool), and adds one to `attempts`.
// - A finished job is deleted. A job that has used up `max_attempts` stays.
// - A schedule adds no job for a time before its `last_execution`.
// - A failure sets `run_at` to the later of now and `run_at`, plus exp(least(attempts, 10)) seconds.

/**
 * A subquery for the queue's statistics (`QueueRow` in lib/domains/health/store.ts). `oldest` ignores bulk jobs (priority above
 * 0), for which a long wait is normal. Neither wait counts webhooks' messages, which a slow receiver holds up.
 */
export const queueStatsSql = `
  SELECT count(*) FILTER (WHERE run_at <= now() AND attempts < max_attempts)::int AS "waiting",
         count(*) FILTER (WHERE attempts >= max_attempts)::int AS "failed",
         count(*) FILTER (WHERE attempts > 0)::int AS "attempted",
         coalesce(extract(epoch FROM now() - min(run_at) FILTER (WHERE run_at <= now() AND attempts < max_attempts
           AND priority <= 0 AND (flags ? 'webhooks') IS NOT TRUE)), 0)::int AS "oldest",
         coalesce(extract(epoch FROM now() - min(run_at) FILTER (WHERE run_at <= now() AND attempts < max_attempts
           AND locked_at IS NULL AND (flags ? 'webhooks') IS NOT TRUE)), 0)::int AS "longestWait",
         extract(epoch FROM now() - max(locked_at))::int AS "sinceLastLock",
         (SELECT max(abs(extract(epoch FROM now() - coalesce(last_execution, known_since))))::float8
            FROM graphile_worker._private_known_crontabs WHERE identifier = 'remind-guests') AS "sinceSchedule"
    FROM graphile_worker._private_jobs`

/** A subquery for the ids of emails whose job has been attempted and has not succeeded yet. */
export const attemptedMailIdsSql = `SELECT (payload->>'mailId')::uuid FROM graphile_worker._private_jobs WHERE attempts > 0`

/** The table, column and condition of the job times that lib/db/migrate/shifted-times.ts corrects. */
export const shiftedJobTimes = [
  'graphile_worker._private_jobs',
  'run_at',
  `key ~ '^(message|thanks|seats):' AND extract(second FROM run_at) = 0`,
] as const

/** Moves a task's pending retries to now, and lowers their attempt count by one. Returns the number of jobs. */
export function makeRetriesDue(tx: Tx, task: string): Promise<number> {
  return tx.$executeRaw`
    UPDATE graphile_worker._private_jobs SET run_at = now(), attempts = attempts - 1
     WHERE id IN (
       SELECT id FROM graphile_worker._private_jobs
        WHERE task_id = (SELECT id FROM graphile_worker._private_tasks WHERE identifier = ${task})
          AND locked_at IS NULL AND attempts BETWEEN 1 AND max_attempts - 1 AND run_at > clock_timestamp()
          FOR UPDATE SKIP LOCKED)`
}

/**
 * Lowers a running job's count of attempts to `attempts`, so that its pauses stop growing and it doesn't run out of them.
 * Does nothing, and returns false, if the job is too old.
 */
export async function capAttemptsOfJob(
  tx: Tx,
  key: string,
  { attempts, maxAgeMs }: { attempts: number; maxAgeMs: number },
): Promise<boolean> {
  const count = await tx.$executeRaw`
    UPDATE graphile_worker._private_jobs SET attempts = least(attempts, ${attempts}::int)
     WHERE key = ${key} AND created_at > now() - make_interval(secs => ${maxAgeMs / 1000})`
  return count > 0
}

/** Deletes the jobs with these keys, unless they are running. Returns their payloads. */
export async function deleteUnlockedJobs<Payload>(tx: Tx, keys: readonly string[]): Promise<Payload[]> {
  const rows = await tx.$queryRaw<{ payload: Payload }[]>`
    DELETE FROM graphile_worker._private_jobs WHERE key = ANY(${keys}::text[]) AND locked_at IS NULL RETURNING payload`
  return rows.map(({ payload }) => payload)
}

export async function deleteJobsOfTasks(tx: Tx, tasks: string[]): Promise<void> {
  await tx.$executeRaw`
    DELETE FROM graphile_worker._private_jobs
     WHERE task_id IN (SELECT id FROM graphile_worker._private_tasks WHERE identifier = ANY(${tasks}))`
}

/** Delays a job's retry by a random 0 to 50% of its backoff, so that jobs that failed together don't retry at once. */
export async function addRetryJitter({ job, query }: JobHelpers): Promise<void> {
  await query(
    `UPDATE graphile_worker._private_jobs
        SET run_at = now() + random() * 0.5 * exp(least(attempts, 10)) * interval '1 second' WHERE id = $1`,
    [job.id],
  )
}

/** Unlocks the jobs of these workers, and returns how many. The interrupted attempts don't count. */
export async function unlockJobsOfWorkers(pool: Pool, workerIds: readonly string[]): Promise<number> {
  const { rowCount } = await pool.query(
    `UPDATE graphile_worker._private_jobs SET locked_at = NULL, locked_by = NULL, attempts = greatest(0, attempts - 1)
      WHERE locked_by = ANY($1)`,
    [workerIds],
  )
  return rowCount ?? 0
}

/** Corrects the times that were stored while the clock was ahead. Schedules and jobs would otherwise wait for those times. */
export async function resetFutureJobTimes(pool: Pool): Promise<void> {
  await pool.query(`
    UPDATE graphile_worker._private_known_crontabs SET last_execution = now() WHERE last_execution > now() + interval '1 minute';
    UPDATE graphile_worker._private_jobs SET run_at = now(), created_at = now()
     WHERE created_at > now() + interval '1 minute' AND run_at < created_at + interval '1 minute' AND locked_at IS NULL`)
}

/** Unlocks every job and named queue. Only safe while no worker runs, as during a restore. */
export async function unlockAllJobs(client: Client): Promise<void> {
  await client.query(
    'UPDATE graphile_worker._private_jobs SET locked_at = NULL, locked_by = NULL WHERE locked_by IS NOT NULL',
  )
  await client.query('UPDATE graphile_worker._private_job_queues SET locked_at = NULL, locked_by = NULL')
}

/** A subquery for the `id` of each worker whose newest job lock is older than `seconds` (an SQL placeholder). */
export const workersWithOldJobLocksSql = (seconds: `$${number}`): string => `
  SELECT locked_by AS id FROM graphile_worker._private_jobs
   WHERE locked_by IS NOT NULL GROUP BY locked_by
  HAVING max(locked_at) < clock_timestamp() - make_interval(secs => ${seconds})`

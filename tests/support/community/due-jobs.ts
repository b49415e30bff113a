import { workers } from '#domains/wire'
import { db } from '#lib/db/client'
import type { TaskName } from '#lib/jobs/queue'

/** Runs the jobs that are due, and those that they enqueue, one by one in the worker's order. A job that fails throws. */
export async function runDueJobs(until?: Date): Promise<void> {
  for (let count = 0; count < 300; count++) {
    const [job] = await db().$queryRaw<{ task: TaskName; payload: never }[]>`
      DELETE FROM graphile_worker._private_jobs j USING graphile_worker._private_tasks t
       WHERE t.id = j.task_id AND j.id = (
         SELECT id FROM graphile_worker._private_jobs WHERE run_at <= coalesce(${until ?? null}::timestamptz, clock_timestamp())
          ORDER BY priority, run_at, id LIMIT 1)
      RETURNING t.identifier AS task, j.payload`
    if (!job) return
    await workers[job.task](job.payload, { attempt: 1, last: false })
  }
  throw new Error('Jobs keep enqueuing each other.')
}

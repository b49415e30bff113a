import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { livenessLockNamespace, unlockJobsOfDeadWorkers } from '#lib/jobs/dead-worker-detection'
import { enqueueJob } from '#lib/jobs/queue'
import { type RunningWorker, startWorker, type Workers } from '#lib/jobs/worker'
import { jobs } from '#tests/integration/support/mails'
import { databaseUrl } from '#tests/support/database/database'
import { allowOutageLog } from '#tests/support/runner/strict-log'

allowOutageLog()

const running: RunningWorker[] = []

afterEach(async () => {
  await Promise.all(running.splice(0).map((worker) => worker.stop()))
})

/** Starts a worker with this function for `board-closed` jobs. */
async function start(work: Workers['board-closed']): Promise<RunningWorker> {
  const worker = await startWorker({ 'board-closed': work })
  running.push(worker)
  return worker
}

const add = (boardId = newId()) => transaction((tx) => enqueueJob(tx, 'board-closed', { boardId }))

/** Waits for a condition, with room for a busy machine. */
const soon = (what: () => void | Promise<void>) => vi.waitFor(what, { timeout: 20_000, interval: 20 })

/** Moves the lock a minute into the past, beyond the grace period for new workers. */
const lockedLongAgo = () =>
  db()
    .$executeRaw`UPDATE graphile_worker._private_jobs SET locked_at = now() - interval '1 minute' WHERE locked_by IS NOT NULL`
const lockedBy = async () =>
  (await db().$queryRaw<{ by: string | null }[]>`SELECT locked_by AS by FROM graphile_worker._private_jobs`)[0]?.by

it('runs a job only after the commit', async () => {
  const done: string[] = []
  await start(async ({ boardId }) => void done.push(boardId))
  // The first job of a task registers its name, and other jobs wait for that commit.
  await add()
  await soon(() => expect(done).toHaveLength(1))
  done.length = 0
  const [boardId, later] = [newId(), newId()]
  await transaction(async (tx) => {
    await enqueueJob(tx, 'board-closed', { boardId })
    // A job added and committed later has run, so the worker must have polled more than once.
    await add(later)
    await soon(() => expect(done).toContain(later))
    expect(done).toEqual([later])
  })
  await soon(() => expect(done).toEqual([later, boardId]))
  await soon(async () => expect(await jobs()).toEqual([]))
})

it('passes the number of the attempt, and retries after an error', async () => {
  const tries: { attempt: number; last: boolean }[] = []
  await transaction((tx) => enqueueJob(tx, 'board-closed', { boardId: newId() }, { maxAttempts: 2 }))
  await start(async (_payload, attempt) => {
    tries.push(attempt)
    if (tries.length === 1) throw new Error('not yet')
  })
  await soon(() => expect(tries).toHaveLength(1))
  await soon(async () => expect(await lockedBy()).toBeNull())
  await db().$executeRaw`UPDATE graphile_worker._private_jobs SET run_at = now()`
  // The retry would take up to two seconds; a new job makes the worker poll now.
  await db().$executeRaw`SELECT graphile_worker.add_job('clean-up')`
  await soon(() => expect(tries).toHaveLength(2))
  expect(tries).toEqual([
    { attempt: 1, last: false },
    { attempt: 2, last: true },
  ])
})

it('finishes running jobs on stop, without repeating them', async () => {
  const runs: string[] = []
  const { promise: begun, resolve: begin } = Promise.withResolvers<void>()
  const { promise: finished, resolve: finish } = Promise.withResolvers<void>()
  const worker = await start(async ({ boardId }) => {
    runs.push(boardId)
    begin()
    await finished
  })
  running.length = 0
  const [boardId, later] = [newId(), newId()]
  await add(boardId)
  await begun
  const stopped = worker.stop(60_000)
  // It takes no new jobs, and has not released any.
  await add(later)
  await start(async (job) => void runs.push(job.boardId))
  await soon(() => expect(runs).toEqual([boardId, later]))
  expect(await lockedBy()).not.toBeNull()
  finish()
  await stopped
  await soon(async () => expect(await jobs()).toEqual([]))
  expect(runs).toEqual([boardId, later])
})

it('hands back jobs that outlast a stop, without counting the attempt', async () => {
  const { promise: begun, resolve: begin } = Promise.withResolvers<void>()
  const { promise: never, resolve: letGo } = Promise.withResolvers<void>()
  let runs = 0
  await add()
  const worker = await start(async () => {
    runs += 1
    begin()
    await never
  })
  running.length = 0
  // Stopped at once, while its other threads still poll: they must not take the job that was just handed back.
  await begun
  await worker.stop(1)
  expect(await lockedBy()).toBeNull()
  const attempts: number[] = []
  await start(async (_payload, { attempt }) => void attempts.push(attempt))
  await soon(() => expect(attempts).toEqual([1]))
  expect(runs).toBe(1)
  letGo()
})

it('replaces a waiting job with the same key', async () => {
  const [first, second] = [newId(), newId()]
  for (const boardId of [first, second])
    await transaction((tx) => enqueueJob(tx, 'board-closed', { boardId }, { key: 'one' }))
  const done: string[] = []
  await start(async ({ boardId }) => void done.push(boardId))
  await soon(() => expect(done).toEqual([second]))
})

it('releases the job of a dead worker after a short grace period', async () => {
  await add()
  await db()
    .$executeRaw`UPDATE graphile_worker._private_jobs SET locked_by = 'worker-dead', locked_at = now(), attempts = 1`
  expect(await unlockJobsOfDeadWorkers(databaseUrl)).toBe(0)
  await lockedLongAgo()
  expect(await unlockJobsOfDeadWorkers(databaseUrl)).toBe(1)
  expect(await lockedBy()).toBeNull()
})

/** The ids with liveness locks, and the connections that hold them. */
const liveness = () => db().$queryRaw<{ id: string; pid: number }[]>`
  SELECT objid::text AS id, pid FROM pg_locks WHERE locktype = 'advisory' AND classid = ${livenessLockNamespace}::oid
     AND granted AND database = (SELECT oid FROM pg_database WHERE datname = current_database()) ORDER BY objid`

it('keeps the job of a live worker that lost its liveness connection', async () => {
  const { promise: finished, resolve: finish } = Promise.withResolvers<void>()
  let runs = 0
  await start(async () => {
    runs += 1
    await finished
  })
  await add()
  await soon(() => expect(runs).toBe(1))
  await lockedLongAgo()
  expect(await unlockJobsOfDeadWorkers(databaseUrl)).toBe(0)

  const held = await liveness()
  expect(held.length).toBeGreaterThan(1)
  await db().$executeRaw`
    SELECT pg_terminate_backend(pid) FROM pg_stat_activity
     WHERE application_name = 'quorum-worker' AND datname = current_database()`
  await soon(async () => {
    const again = await liveness()
    expect(again.map(({ id }) => id)).toEqual(held.map(({ id }) => id))
    expect(again[0]?.pid).not.toBe(held[0]?.pid)
  })
  expect(await unlockJobsOfDeadWorkers(databaseUrl)).toBe(0)
  expect(await lockedBy()).not.toBeNull()
  finish()
  await soon(async () => expect(await jobs()).toEqual([]))
  expect(runs).toBe(1)
})

it('spreads the next attempts of jobs that failed together', async () => {
  // graphile-worker does not record when a job failed.
  await db().$executeRawUnsafe(`
    CREATE TABLE failed (pause float8);
    CREATE FUNCTION note_failure() RETURNS trigger LANGUAGE plpgsql
      AS 'BEGIN INSERT INTO public.failed VALUES (extract(epoch FROM NEW.run_at - now())); RETURN NEW; END';
    CREATE TRIGGER note_failure AFTER UPDATE ON graphile_worker._private_jobs FOR EACH ROW
      WHEN (NEW.attempts = 1 AND NEW.locked_at IS NULL) EXECUTE FUNCTION note_failure()`)
  onTestFinished(
    async () => void (await db().$executeRawUnsafe('DROP FUNCTION note_failure CASCADE; DROP TABLE failed')),
  )
  for (let count = 0; count < 8; count++) await add()
  await start(() => Promise.reject(new Error('not yet')))
  const pauses = () => db().$queryRaw<{ pause: number }[]>`SELECT pause FROM failed`
  await expect.poll(pauses).toHaveLength(8)
  const found = (await pauses()).map(({ pause }) => pause)
  for (const pause of found) {
    expect(pause).toBeGreaterThanOrEqual(Math.E - 0.01)
    expect(pause).toBeLessThan(1.5 * Math.E + 0.01)
  }
  expect(Math.max(...found) - Math.min(...found)).toBeGreaterThan(0.01)
})

import { EventEmitter } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { Logger, parseCronItems, run, type TaskList, type WorkerEvents } from 'graphile-worker'
import type pg from 'pg'
import { unlockJobsOfWorkers } from '#lib/db/queue-tables'
import { log } from '#lib/log'
import type { LivenessLocks } from './liveness.ts'

/** One run of graphile-worker. It ends when stopped, or when it loses the database. */
export type WorkerRun = {
  /** Resolves when this run has stopped taking jobs, or may have stopped because of a database error. */
  broken: Promise<void>
  fetchesDone(): Promise<void>
  /** Stops taking jobs, and resolves when the running jobs are done. */
  stop(): Promise<void>
  /** Unlocks the running jobs. Their interrupted attempt does not count. */
  unlockJobs(): Promise<number>
}

const logger = new Logger(() => (level, message) => {
  if (level === 'error' || level === 'warning') log().warn({ worker: true }, message)
  else log().debug({ worker: true }, message)
})

const schedule = [
  { task: 'clean-up', match: '17 * * * *' },
  { task: 'extend-series', match: '7 * * * *' },
  { task: 'remind-guests', match: '*/5 * * * *' },
]

/**
 * How long to wait at shutdown for finished jobs to be recorded, in ms. graphile-worker 0.18.0 never stops if several
 * of those writes failed, because it miscounts them. `unlockJobs` then unlocks their jobs.
 */
const recordMs = 3_000

/** Sets `completeJobBatchDelay: 0`, or else graphile-worker 0.18.0 would rerun the last job after a graceful stop. */
export async function startGraphileRunner(pool: pg.Pool, locks: LivenessLocks, taskList: TaskList): Promise<WorkerRun> {
  const events: WorkerEvents = new EventEmitter()
  const ids: string[] = []
  const hold = (id: string) => {
    ids.push(id)
    void locks.hold(id)
  }
  events.on('pool:create', ({ workerPool }) => hold(workerPool.id))
  events.on('worker:create', ({ worker }) => hold(worker.workerId))
  const fetchesDone = trackJobFetches(events)
  const { promise: idle, resolve: markIdle } = Promise.withResolvers<void>()
  events.on('pool:gracefulShutdown:complete', () => markIdle())
  events.on('pool:gracefulShutdown:error', () => markIdle())
  const { promise: broken, resolve: markBroken } = Promise.withResolvers<void>()
  // These events count as the end of the run: graphile-worker takes no more jobs after a failed write, and may fetch
  // none for minutes after a lost connection.
  events.on('pool:gracefulShutdown', () => markBroken())
  events.on('pool:listen:error', () => markBroken())
  events.on('worker:getJob:error', () => markBroken())
  const runner = await run({
    pgPool: pool,
    concurrency: 4,
    pollInterval: 2_000,
    noHandleSignals: true,
    taskList,
    parsedCronItems: parseCronItems(schedule.filter(({ task }) => task in taskList)),
    logger,
    events,
    preset: { worker: { completeJobBatchDelay: 0, failJobBatchDelay: 0 } },
  })
  const ended = runner.promise.catch((error: unknown) => log().warn({ err: error }, 'the worker stopped with an error'))
  ended.then(markBroken)
  // Wait for the liveness locks, so that other processes see this worker as alive before the start completes.
  await locks.held()
  return {
    broken,
    fetchesDone,
    stop: async () => {
      // The error is ignored, because `runner.stop()` rejects if the runner has already stopped.
      const stopped = runner.stop().catch(() => undefined)
      const late = idle.then(() => wait(recordMs, undefined, { ref: false }))
      await Promise.race([stopped.then(() => ended), late])
    },
    unlockJobs: async () => {
      await fetchesDone()
      const unlocked = await unlockJobsOfWorkers(pool, ids)
      await locks.drop(ids)
      return unlocked
    },
  }
}

/**
 * Returns a function that waits until no query for the next job is running. Such a query that began before shutdown can
 * still lock a job, even one that was just unlocked for the next worker.
 */
function trackJobFetches(events: WorkerEvents): () => Promise<void> {
  let activeFetches = 0
  const waiting: (() => void)[] = []
  const onFetchEnd = () => {
    activeFetches -= 1
    if (activeFetches === 0) for (const resolve of waiting.splice(0)) resolve()
  }
  events.on('worker:getJob:start', () => {
    activeFetches += 1
  })
  events.on('job:start', onFetchEnd)
  events.on('worker:getJob:empty', onFetchEnd)
  events.on('worker:getJob:error', onFetchEnd)
  return () => new Promise((resolve) => void (activeFetches === 0 ? resolve() : waiting.push(resolve)))
}

import { EventEmitter } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { Logger, parseCronItems, run, type TaskList, type WorkerEvents } from 'graphile-worker'
import type pg from 'pg'
import { resetFutureJobTimes, unlockJobsOfWorkers } from '#lib/db/job-queue-sql'
import { log } from '#lib/log'
import type { LivenessLocks } from './dead-worker-detection.ts'
import { FetchTurns } from './fetch-turns.ts'
import { workerCount } from './lanes.ts'

/** One run of graphile-worker. It ends when stopped, or when it loses the database. */
export type WorkerRun = {
  /** Resolves when this run has stopped taking jobs, or may have stopped because of a database error or a changed clock. */
  broken: Promise<void>
  fetchesDone(): Promise<void>
  /** Stops taking jobs, and resolves when the running jobs are done. */
  stop(): Promise<void>
  /** Unlocks the running jobs. Their interrupted attempt does not count. */
  unlockJobs(): Promise<number>
}

const logger = new Logger(() => (level, message, details) => {
  // It advises a connection for each worker, but ours fetch in turn, and their jobs use another pool.
  const isAboutPoolSize = details?.concurrency !== undefined
  if (level === 'error' || (level === 'warning' && !isAboutPoolSize)) log().warn({ worker: true }, message)
  else log().debug({ worker: true }, message)
})

const schedule = [
  { task: 'clean-up', match: '17 * * * *' },
  { task: 'extend-series', match: '7 * * * *' },
  { task: 'remind-guests', match: '*/5 * * * *' },
  { task: 'release-mails', match: '*/5 * * * *' },
  { task: 'close-boards-left-open', match: '*/5 * * * *' },
  // When the clock jumps ahead, a job is added for each skipped time. With a key, each replaces the one before.
].map((item) => ({ ...item, options: { jobKey: `schedule:${item.task}` } }))

/**
 * How many ms a shutdown waits for graphile-worker to record finished jobs in the database. Without a limit, version
 * 0.18.0 would wait forever after several failed writes, because it miscounts its writes. Jobs that are still
 * unrecorded then are released by `unlockJobs`.
 */
const recordMs = 3_000

/** Starts graphile-worker. Without `completeJobBatchDelay: 0`, 0.18.0 would rerun the last job after a clean stop. */
export async function startGraphileRunner(pool: pg.Pool, locks: LivenessLocks, taskList: TaskList): Promise<WorkerRun> {
  const events: WorkerEvents = new EventEmitter()
  const ids: string[] = []
  const hold = (id: string) => {
    ids.push(id)
    void locks.hold(id)
  }
  events.on('pool:create', ({ workerPool }) => hold(workerPool.id))
  events.on('worker:create', ({ worker }) => hold(worker.workerId))
  const turns = new FetchTurns(events)
  const { promise: idle, resolve: markIdle } = Promise.withResolvers<void>()
  events.on('pool:gracefulShutdown:complete', () => markIdle())
  events.on('pool:gracefulShutdown:error', () => markIdle())
  const { promise: broken, resolve: markBroken } = Promise.withResolvers<void>()
  // Treat the run as broken after any of these events. graphile-worker shuts down if it fails to record a job's result,
  // and may fetch no jobs for minutes after a lost connection.
  events.on('pool:gracefulShutdown', () => markBroken())
  events.on('pool:listen:error', () => markBroken())
  events.on('worker:getJob:error', () => markBroken())
  void broken.then(() => turns.end())
  await resetFutureJobTimes(pool)
  const runner = await run({
    pgPool: pool,
    concurrency: workerCount,
    forbiddenFlags: () => turns.take(),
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
  // graphile-worker's timer would wait until the clock has caught up. A new run starts from the present.
  const stopWatching = watchForClockSetBack(markBroken)
  void broken.then(stopWatching)
  // Wait for the liveness locks, so that other processes see this worker as alive before the start completes.
  await locks.held()
  return {
    broken,
    fetchesDone: () => turns.allDone(),
    stop: async () => {
      // The error is ignored, because `runner.stop()` rejects if the runner has already stopped.
      const stopped = runner.stop().catch(() => undefined)
      const late = idle.then(() => wait(recordMs, undefined, { ref: false }))
      await Promise.race([stopped.then(() => ended), late])
    },
    unlockJobs: async () => {
      await turns.allDone()
      const unlocked = await unlockJobsOfWorkers(pool, ids)
      await locks.drop(ids)
      return unlocked
    },
  }
}

/** Calls `onSetBack` when the machine's clock goes back by more than a minute. Returns the function that stops watching. */
function watchForClockSetBack(onSetBack: () => void): () => void {
  let before = Date.now()
  const timer = setInterval(() => {
    if (Date.now() < before - 60_000) {
      log().warn('the clock was set back')
      onSetBack()
    }
    before = Date.now()
  }, 1_000).unref()
  return () => clearInterval(timer)
}

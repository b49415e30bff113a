import { isEqualInConstantTime, signWithSiteKey } from '#lib/auth/site-key'
import { connectionPoolsByName, db } from '#lib/db/client'
import { env } from '#lib/env'
import { type Meters, sharedMetrics } from '#lib/metrics/prometheus-metrics'
import { countOpenStreams } from '#lib/realtime/open-stream-registry'
import { runHealthChecks } from './queries.ts'
import { checkNames } from './rules.ts'

/** Whether an Authorization header has METRICS_TOKEN. Needs no database, so that monitoring works during an outage. */
export function hasMetricsToken(header: string | null): boolean {
  const { metricsToken } = env()
  const [, given = ''] = /^bearer +(\S+)$/i.exec(header ?? '') ?? []
  return (
    metricsToken !== null &&
    isEqualInConstantTime(signWithSiteKey('metrics', given), signWithSiteKey('metrics', metricsToken))
  )
}

/** All metrics in Prometheus's text format. */
export async function renderMetrics(): Promise<{ text: string; contentType: string }> {
  const all = sharedMetrics()
  // Measure the database's connection pools first, so that the queries below don't show up in those numbers.
  updateDatabasePoolMetrics(all)
  all.streams.set(countOpenStreams())
  await updateHealthJobAndMailMetrics(all)
  return { text: await all.registry.metrics(), contentType: all.registry.contentType }
}

function updateDatabasePoolMetrics({ pool: connections, poolWaiting }: Meters): void {
  for (const [pool, { totalCount, idleCount, waitingCount }] of connectionPoolsByName()) {
    connections.set({ pool, state: 'busy' }, totalCount - idleCount)
    connections.set({ pool, state: 'idle' }, idleCount)
    poolWaiting.set({ pool }, waitingCount)
  }
}

/**
 * Updates the metrics of health, jobs and emails. It reads them from the database, since the worker may be another
 * process. During a database outage, job and email counts are omitted.
 */
async function updateHealthJobAndMailMetrics(all: Meters): Promise<void> {
  const { database, writes, problems, freeBytes, lastBackup, worker, jobs, oldestJob, emails } = all
  const health = await runHealthChecks()
  const { queue } = health
  const counts = queue ? await countRecentEmailsByState().catch(() => ({})) : {}
  database.set(queue ? 1 : 0)
  writes.set(health.database === 'up' ? 1 : 0)
  for (const check of checkNames) problems.set({ check }, health.problems.some((one) => one.check === check) ? 1 : 0)
  freeBytes.set(health.freeBytes ?? Number.NaN)
  lastBackup.set(queue ? new Date(health.lastBackupAt ?? 0).getTime() / 1000 : Number.NaN)
  worker.set(health.worker === 'up' ? 1 : 0)
  oldestJob.set(queue?.oldest ?? Number.NaN)
  jobs.reset()
  if (queue) for (const state of ['waiting', 'failed'] as const) jobs.set({ state }, queue[state])
  emails.reset()
  for (const [state, count] of Object.entries<number>(counts)) emails.set({ state }, count)
}

/** How many emails of the last 24 hours are in each state. An email that waits for the daily limit counts once it is released. */
async function countRecentEmailsByState(): Promise<Record<string, number>> {
  const [counts = {}] = await db().$queryRaw<Record<string, number>[]>`
    SELECT count(*) FILTER (WHERE mail_is_waiting("OutgoingMail"))::int AS "waiting",
           count("sentAt")::int AS "sent", count("failedAt")::int AS "failed", count("droppedAt")::int AS "dropped"
      FROM "OutgoingMail" WHERE NOT "isHeld" AND mail_queued_at("OutgoingMail") > now() - interval '24 hours'`
  return counts
}

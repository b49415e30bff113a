import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from '@prometheus-io/client'
import type { Result } from '#lib/result'
import { singleton } from '#lib/singleton'

// Every metric label has a small, fixed set of values. No value comes from a client, so none is personal data.

function createPrometheusMetrics() {
  const registry = new Registry()
  const registers = [registry]
  const gauge = <Label extends string>(name: string, help: string, labelNames: Label[] = []) =>
    new Gauge({ name, help, labelNames, registers })
  return {
    registry,
    requests: new Histogram({
      name: 'quorum_request_duration_seconds',
      help: 'Time to answer a request, by its kind and status. Streams are not included.',
      labelNames: ['kind', 'status'],
      buckets: [0.005, 0.025, 0.1, 0.25, 0.5, 1, 2.5, 10],
      registers,
    }),
    commands: new Counter({
      name: 'quorum_board_commands_total',
      help: 'Commands sent to boards, by their type and outcome: accepted, refused or failed.',
      labelNames: ['type', 'outcome'],
      registers,
    }),
    streams: gauge('quorum_streams', 'Open streams of live boards.'),
    pool: gauge('quorum_pool_connections', 'Connections to the database, by pool and state.', ['pool', 'state']),
    poolWaiting: gauge('quorum_pool_waiting', 'Queries that wait for a connection.', ['pool']),
    database: gauge('quorum_database_up', '1 if the database answers, else 0.'),
    writes: gauge('quorum_database_writable', '1 if the database accepts writes, else 0.'),
    problems: gauge('quorum_problem', '1 while a check fails, else 0.', ['check']),
    freeBytes: gauge('quorum_disk_free_bytes', 'Free space on the disk of this server’s data folder.'),
    lastBackup: gauge(
      'quorum_last_backup_timestamp_seconds',
      'When the last good backup was made; 0 if none is known.',
    ),
    worker: gauge('quorum_worker_up', '1 if a worker of the site takes jobs, else 0.'),
    jobs: gauge('quorum_jobs', 'Jobs of the whole site that are due, or have failed for good.', ['state']),
    oldestJob: gauge(
      'quorum_oldest_job_seconds',
      'How long the oldest due job has waited, bulk email and webhooks aside.',
    ),
    emails: gauge('quorum_emails', 'Emails of the whole site from the last 24 hours, by state.', ['state']),
  }
}

export type Meters = ReturnType<typeof createPrometheusMetrics>

const processMeters = singleton<Meters>('metrics')

export function sharedMetrics(): Meters {
  processMeters.value ??= createPrometheusMetrics()
  return processMeters.value
}

/** Adds the usual metrics of a Node process: CPU, memory and the event loop's delay. Call it once. */
export function collectProcessMetrics(): void {
  collectDefaultMetrics({ register: sharedMetrics().registry })
}

export async function countBoardCommand<T>(type: string, answer: Promise<Result<T>>): Promise<Result<T>> {
  let outcome = 'failed'
  try {
    const result = await answer
    outcome = result.ok ? 'accepted' : 'refused'
    return result
  } finally {
    sharedMetrics().commands.inc({ type, outcome })
  }
}

import { existsSync } from 'node:fs'
import { hostname } from 'node:os'
import { setTimeout as wait } from 'node:timers/promises'
import { translateMailError } from '#domains/mail/stored-errors'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { bucketKeepDays, copyTargetsOf, lacksDailyCopy, readCopyError } from '#lib/db/backup/copy-state'
import { backupFolderOf } from '#lib/db/backup/process-backup-saver'
import { checkWritable } from '#lib/db/check-writable'
import { measureDiskSpace } from '#lib/db/disk-space'
import { lastConnectionRefusal } from '#lib/db/outage'
import { watchEventLoopLoad } from '#lib/db/retrying-pool'
import { env } from '#lib/env'
import { isStopping } from '#lib/http/server/shutdown-flag'
import { canDrawPictures } from '#lib/images/can-draw'
import { countOpenStreams } from '#lib/realtime/open-stream-registry'
import { inLanguage } from '#lib/translation/catalogs'
import {
  type BackupFacts,
  findHealthProblems,
  type HealthFacts,
  hasWorkingDailyBackups,
  type MailFailureGroup,
  type Problem,
} from './rules.ts'
import { type QueueRow, readBackupState, readMailFailureGroups, readQueueStats } from './store.ts'

/** The site's health, for monitoring. Ages are in seconds; queue counts exclude jobs scheduled for later. */
export type Health = {
  status: 'ok' | 'degraded' | 'stopping' | 'down'
  process: { uptime: number; streams: number }
  /** The database is `read-only` if writes fail, because its disk is full or it is a standby server. */
  database: 'up' | 'read-only' | 'down'
  worker: 'up' | 'down' | 'unknown'
  queue: { waiting: number; failed: number; oldest: number } | null
  problems: Problem[]
  /** The free space on the disk of this server's data folder. */
  freeBytes: number | null
  lastBackupAt: string | null
}

/** Workers poll every two seconds. They count as down if a job has waited this long and none was started. */
const workerIdleSeconds = 60

/** The timeout in ms for health checks that no load balancer is waiting for. */
export const longHealthTimeoutMs = 10_000

type Readings = { facts: HealthFacts; queue: QueueRow | undefined; backup: BackupFacts | null }

/** Reads the state of the database, disk, queue and backups, without retries. A database slower than `timeoutMs` counts as down. */
export async function readHealthMeasurements(timeoutMs: number, now: Date): Promise<Readings> {
  const { data, backups } = env()
  const uptime = Math.floor(process.uptime())
  const orNull = <T>(promise: Promise<T>) => withTimeout(promise, timeoutMs)
  const [rows, write, disk, draws] = await Promise.all([
    orNull(readQueueStats()),
    orNull(checkWritable()),
    data && orNull(measureDiskSpace(data.folder)),
    orNull(canDrawPictures()),
  ])
  const queue = rows?.[0]
  const [refusals, backup] = queue
    ? await Promise.all([queue.attempted > 0 ? orNull(readMailFailureGroups()) : [], orNull(readBackupStatus())])
    : [null, null]
  const facts: HealthFacts = {
    now,
    uptime,
    disk,
    embedded: data?.embedded ?? false,
    database: queue ? (write ?? 'read-only') : 'down',
    jobs: queue
      ? { worker: isWorkerActive(queue) ? 'up' : 'down', oldest: queue.oldest, sinceSchedule: queue.sinceSchedule }
      : null,
    connectionRefusedAt: lastConnectionRefusal(),
    copyError: data && (await readCopyError(backupFolderOf(data.folder), copyTargetsOf(env()), now)),
    canDrawPictures: draws,
    mailFailures: refusals ?? [],
    backup: data && backups === 'daily' ? backup : null,
  }
  return { facts, queue, backup }
}

/** Runs the checks. A `degraded` site has failed a check but serves requests. A `stopping` or `down` site serves none. */
export async function runHealthChecks(timeoutMs = 2_000, now = new Date()): Promise<Health> {
  const { facts, queue, backup } = await readHealthMeasurements(timeoutMs, now)
  // Monitors and operators read these, so they are English on every site.
  const problems = inLanguage('en-US', () => findHealthProblems(facts))
  return {
    status: !queue ? 'down' : isStopping() ? 'stopping' : problems.length > 0 ? 'degraded' : 'ok',
    process: { uptime: facts.uptime, streams: countOpenStreams() },
    database: facts.database === 'disk-full' ? 'read-only' : facts.database,
    worker: facts.jobs?.worker ?? 'unknown',
    queue: queue ? { waiting: queue.waiting, failed: queue.failed, oldest: queue.oldest } : null,
    problems,
    freeBytes: facts.disk?.free ?? null,
    lastBackupAt: backup?.madeAt?.toISOString() ?? null,
  }
}

/** The failed health checks. Empty unless the actor is an organizer. */
export async function getHealthProblems(actor: Actor): Promise<Problem[]> {
  if (!isOrganizer(actor)) return []
  const { facts } = await readHealthMeasurements(longHealthTimeoutMs, new Date())
  return findTranslatedProblems(facts)
}

/** The problems as organizers read them, with the stored mail errors in the site's language too. */
export function findTranslatedProblems(facts: HealthFacts): Problem[] {
  return findHealthProblems({ ...facts, mailFailures: facts.mailFailures.map(translateMailFailure) })
}

function translateMailFailure(group: MailFailureGroup): MailFailureGroup {
  const { reason, cause, setting, command, response } = group
  const columns = { errorCause: cause, errorSetting: setting, errorCommand: command, errorResponse: response }
  return { ...group, reason: translateMailError(reason, columns) }
}

/** Whether the site makes daily backups. Organizers also learn if they are copied elsewhere, and when the last was made. */
export type BackupStatus = {
  daily: boolean
  /** How long a bucket keeps copies; null without one. The privacy page tells everyone. */
  bucketDays: number | null
  hasCopyTarget: boolean
  /** Whether To do asks for a daily copy. */
  lacksDailyCopy: boolean
  madeAt: Date | null
}

export async function getBackupStatus(actor: Actor, now = new Date()): Promise<BackupStatus> {
  const backup = await readBackupStatus()
  return {
    daily: env().backups === 'daily' && hasWorkingDailyBackups({ backup, now, uptime: process.uptime() }),
    bucketDays: env().backupBucket && bucketKeepDays,
    hasCopyTarget: isOrganizer(actor) && copyTargetsOf(env()).length > 0,
    lacksDailyCopy: isOrganizer(actor) && lacksDailyCopy(env()),
    madeAt: isOrganizer(actor) && !backup.missingFile ? backup.madeAt : null,
  }
}

export async function readBackupStatus(): Promise<BackupFacts> {
  const { madeAt = null, byWorker = false, error = null, file, host } = (await readBackupState()) ?? {}
  const missingFile = file && host === hostname() && !existsSync(/* turbopackIgnore: true */ file) ? file : null
  return { madeAt, byWorker, error, missingFile, onVolume: env().data?.lasts ?? false }
}

function isWorkerActive({ workers, longestWait, sinceLastLock }: QueueRow): boolean {
  return workers > 0 && (longestWait < workerIdleSeconds || (sinceLastLock ?? workerIdleSeconds) < workerIdleSeconds)
}

/** Awaits a query; null if it fails or times out. If this process was busy, the timeout restarts, twice at most. */
async function withTimeout<T>(promise: Promise<T>, ms: number): Promise<T | null> {
  const answer = promise.catch(() => null)
  for (let tries = 0; tries < 3; tries++) {
    const wasBusy = watchEventLoopLoad()
    const first = await Promise.race([answer, wait(ms, 'late' as const, { ref: false })])
    if (first !== 'late') return first
    if (!wasBusy()) break
  }
  return null
}

import {
  type DeliveryCause,
  isServerWideFailure,
  type MailSetting,
  manyRecipients,
} from '#domains/mail/rules-delivery-failures'
import { hourMs, minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** The health checks, most urgent first. The health API, metrics, To do list and alert email all use this list. */
export const checkNames = ['disk', 'database', 'jobs', 'mail', 'backup', 'backup-copy', 'pictures'] as const
type CheckName = (typeof checkNames)[number]

/** A failed health check, shown only to organizers and the operator. `advice` has the cause and the next step. */
export type Problem = { check: CheckName; title: string; advice: string }

/** A group of emails that failed in the same way and are waiting for a retry. */
export type MailFailureGroup = {
  /** The readable error message of one of these emails. */
  reason: string
  cause: DeliveryCause | null
  setting: MailSetting | null
  /** The SMTP command that the server refused. */
  command: string | null
  /** The server's response to one of these emails. */
  response: string | null
  count: number
  since: Date
  /** How many recipients were refused since an email was last accepted. */
  recipients: number
  lastSentAt: Date | null
}

/** The state of backups. `onVolume` is false in a container without a persistent volume. */
export type BackupFacts = {
  madeAt: Date | null
  byWorker: boolean
  error: string | null
  onVolume: boolean
  /** The file of the last backup, if this machine made it and it is gone. */
  missingFile: string | null
}

/** The input of the health checks. A field is null if it does not apply or could not be read. */
export type HealthFacts = {
  now: Date
  /** How long this process has run, in seconds. */
  uptime: number
  disk: { folder: string; free: number; total: number } | null
  /** Whether the database is in the data folder. */
  embedded: boolean
  database: 'up' | 'disk-full' | 'read-only' | 'down'
  /** When the database last refused a connection because of its limit. */
  connectionRefusedAt: Date | null
  /** In seconds: the longest wait of a due job, and the time since reminders were last scheduled. */
  jobs: { worker: 'up' | 'down'; oldest: number; sinceSchedule?: number | null } | null
  mailFailures: readonly MailFailureGroup[]
  /** Null if the state of backups could not be read, or if they are turned off. */
  backup: BackupFacts | null
  /** Why the last attempt to copy a backup failed, and which setting to check. */
  copyError: string | null
  canDrawPictures: boolean | null
}

/** How long an email or job may wait before that counts as a problem, in ms. A normal wait is only moments. */
const maxWaitMs = 5 * minuteMs
/** The age in ms at which a backup is overdue: a day, plus slack for backups that a nightly timer starts. */
export const maxBackupAgeMs = 27 * hourMs

/** The number of free bytes below which a disk counts as almost full: a tenth of its size, but at most 1 GB. */
export function lowDiskThreshold(total: number): number {
  return Math.min(1e9, total / 10)
}

/** All problems, in the order of `checkNames`. */
export function findHealthProblems(facts: HealthFacts): Problem[] {
  return checkNames.flatMap((check) => {
    const found = checks[check](facts)
    return found ? [{ check, ...found }] : []
  })
}

/** Whether daily backups work. They must be on a persistent volume of this server, or be made by a separate worker. */
export function hasWorkingDailyBackups(facts: Pick<HealthFacts, 'now' | 'uptime' | 'backup'>): boolean {
  return facts.backup !== null && (facts.backup.onVolume || facts.backup.byWorker) && checkBackup(facts) === null
}

type Finding = Omit<Problem, 'check'> | null

const checks: Record<CheckName, (facts: HealthFacts) => Finding> = {
  disk: checkDisk,
  database: checkDatabase,
  jobs: checkJobs,
  mail: checkMail,
  backup: checkBackup,
  'backup-copy': ({ copyError }) =>
    copyError === null
      ? null
      : {
          title: t('A backup couldn’t be copied'),
          advice: `${copyError} ${t('We try again every five minutes.')}`,
        },
  pictures: checkPictures,
}

function checkDisk({ disk, embedded, database }: HealthFacts): Finding {
  const next = t('Delete files that you don’t need, or enlarge the disk.')
  if (database === 'disk-full' && !(embedded && disk))
    return { title: t('The database’s disk is full'), advice: `${t('Changes can’t be saved.')} ${next}` }
  if (!disk || (database !== 'disk-full' && disk.free >= lowDiskThreshold(disk.total))) return null
  const megabytes = Math.floor(disk.free / 1e6)
  return {
    title: database === 'disk-full' || megabytes === 0 ? t('The disk is full') : t('The disk is almost full'),
    advice: `${t('The disk with {folder} has {megabytes} MB left.', { folder: disk.folder, megabytes })} ${next}`,
  }
}

function checkDatabase({ database, connectionRefusedAt, now }: HealthFacts): Finding {
  if (connectionRefusedAt && Math.abs(+now - +connectionRefusedAt) < (database === 'up' ? 15 : 1) * minuteMs)
    return {
      title: t('The database allows too few connections'),
      advice: t(
        'It or its pooler refused some, so requests failed. Raise its limit (Pool Size at Supabase), or set DATABASE_CONNECTIONS a little below it.',
      ),
    }
  if (database === 'down')
    return { title: t('We can’t reach our database'), advice: t('Check that PostgreSQL runs, and read its log.') }
  if (database !== 'read-only') return null
  return {
    title: t('The database doesn’t save changes'),
    advice: t('It’s read-only or overloaded. Read its log, and check that DATABASE_URL doesn’t name a standby.'),
  }
}

function checkJobs({ jobs, uptime }: HealthFacts): Finding {
  if (jobs?.worker === 'down')
    return {
      title: t('Emails and reminders have stopped'),
      advice: t('No worker takes jobs. Restart the site, or with WORKER=apart, its worker.'),
    }
  // After downtime, the schedule is overdue until its first run. So count only the time since the start.
  if (Math.min(uptime, jobs?.sinceSchedule ?? 0) * 1000 > 15 * minuteMs)
    return {
      title: t('Scheduled work has stopped'),
      advice: t(
        'Reminders and automatic invitations haven’t run for 15 minutes. Check the server’s clock, and restart the site.',
      ),
    }
  if (!jobs || jobs.oldest * 1000 < maxWaitMs) return null
  return {
    title: t('Emails and reminders are late'),
    advice: t(
      'A job has waited for {minutes, plural, one {# minute} other {# minutes}}. Read the site’s log, and restart the site if this lasts.',
      { minutes: Math.floor(jobs.oldest / 60) },
    ),
  }
}

function checkMail(facts: HealthFacts): Finding {
  const outage = findMailOutage(facts)
  if (!outage) return null
  const waiting = facts.mailFailures.reduce((sum, { count }) => sum + count, 0)
  const title = isBroadcastServerFailure(outage)
    ? t('Email to subscribers isn’t going out ({waiting, plural, one {# email} other {# emails}} waiting)', { waiting })
    : t('Email isn’t going out ({waiting, plural, one {# email} other {# emails}} waiting)', { waiting })
  return { title, advice: outage.reason }
}

/** The group of failed emails that shows a lasting outage of the main mail server, or else of the broadcast server. */
function findMailOutage({ mailFailures: refusals, now }: HealthFacts): MailFailureGroup | undefined {
  const longAgo = (at: Date | null) => at === null || now.getTime() - at.getTime() >= maxWaitMs
  const serious = refusals.filter(
    ({ cause, command, since, recipients }) =>
      longAgo(since) && (recipients >= manyRecipients || isServerWideFailure(cause, command)),
  )
  // An email sent recently (`lastSentAt`) shows that the main mail server works. It says nothing about the broadcast
  // server.
  return (
    serious.find((refusal) => !isBroadcastServerFailure(refusal) && longAgo(refusal.lastSentAt)) ??
    serious.find(isBroadcastServerFailure)
  )
}

const isBroadcastServerFailure = ({ setting }: MailFailureGroup) => setting === 'MAIL_BROADCAST_URL'

export function canEmailOrganizers(facts: HealthFacts): boolean {
  const outage = findMailOutage(facts)
  return facts.jobs?.worker === 'up' && (!outage || isBroadcastServerFailure(outage))
}

function checkBackup({ backup, now, uptime }: Pick<HealthFacts, 'now' | 'uptime' | 'backup'>): Finding {
  if (!backup) return null
  if (backup.error)
    return { title: t('The daily backup failed'), advice: `${backup.error} ${t('We try again every five minutes.')}` }
  if (backup.missingFile)
    return {
      title: t('The last backup is missing'),
      advice: t('{file} is gone. We’ll make a new one. Find out what removed it.', { file: backup.missingFile }),
    }
  // No alert in the first minutes after a start, when the worker may still be making a backup that is due.
  if (uptime * 1000 < maxWaitMs || (backup.madeAt && now.getTime() - backup.madeAt.getTime() < maxBackupAgeMs))
    return null
  return {
    title: t('There’s no recent backup'),
    advice: backup.onVolume
      ? t('No worker has finished one in the last day. Check that the worker runs, and read its log.')
      : t(
          'This container has no volume for backups. Mount one at /data. If your database has backups of its own, set BACKUPS=off.',
        ),
  }
}

export function checkPictures({ canDrawPictures }: Pick<HealthFacts, 'canDrawPictures'>): Finding {
  if (canDrawPictures !== false) return null

  return {
    title: t('Pictures can’t be drawn'),
    advice: t(
      'Uploads fail, and emails have no QR code, because the library sharp doesn’t load. Restart the site while it can reach the npm registry, and read its log.',
    ),
  }
}

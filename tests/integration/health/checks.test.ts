import { spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Client } from 'pg'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { FailedHealthChecks } from '#components/health/failed-health-checks.tsx'
import { BackupPrivacyText } from '#components/privacy/backup-retention-text.tsx'
import { subscriberFooter } from '#domains/events/mail-parts/mail'
import { alertOrganizers } from '#domains/health/alert-organizers'
import { backUpIfDue, expireAndCopyBackups } from '#domains/health/daily-backup'
import { startHealthMonitor } from '#domains/health/monitor'
import { renderMetrics } from '#domains/health/prometheus-metrics'
import { getBackupStatus, getHealthProblems, runHealthChecks } from '#domains/health/queries'
import { enqueueMail } from '#domains/mail/outbox'
import { getRetryingMails } from '#domains/mail/queries'
import { sendQueuedMail } from '#domains/mail/send'
import { closeTransport } from '#domains/mail/transport'
import { mailTemplates, workers } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { restoreBackup } from '#lib/db/backup/restore'
import { saveDailyBackup } from '#lib/db/backup/save-and-rotate'
import { db, transaction } from '#lib/db/client'
import { isOutage, withOutageReporting } from '#lib/db/outage'
import { poolSizesOf } from '#lib/db/pool-sizes'
import { type Env, env, setEnv } from '#lib/env'
import { livenessLockNamespace } from '#lib/jobs/dead-worker-detection'
import { startWorker } from '#lib/jobs/worker'
import { deliver, mailbox, queued } from '#tests/integration/support/mails'
import { migratedDatabase } from '#tests/integration/support/other-database'
import { aMember, valued } from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'
import { type SmtpReplies, startSmtp } from '#tests/support/mail/smtp'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('a mail was not accepted', 'the daily backup failed')

const given = env()
const hour = 60
let folder: string
let start: number
let worker: Client

/** The time so many minutes after the test began. */
const after = (minutes: number) => new Date(start + minutes * 60_000)
const use = (change: Partial<Env>) => setEnv({ ...env(), ...change })
const backUp = (minutes: number, signal = new AbortController().signal) => backUpIfDue(after(minutes), signal)
const backups = () => join(folder, 'backups')
const files = () => (fs.existsSync(backups()) ? fs.readdirSync(backups()) : [])
const problemsAfter = async (minutes: number) => (await runHealthChecks(60_000, after(minutes))).problems

/** Puts a file where the folder belongs, which stops root too. Returns the repair. */
function blockFolder(): () => void {
  fs.rmSync(backups(), { recursive: true, force: true })
  fs.writeFileSync(backups(), '')
  return () => fs.rmSync(backups())
}

beforeEach(async () => {
  start = Date.now()
  folder = fs.mkdtempSync(join(tmpdir(), 'quorum-data-'))
  use({ data: { folder, lasts: true, embedded: true } })
  vi.spyOn(process, 'uptime').mockReturnValue(3_600)
  // Makes a worker seem alive.
  worker = new Client({ connectionString: databaseUrl })
  await worker.connect()
  await worker.query('SELECT pg_advisory_lock_shared($1, 1)', [livenessLockNamespace])
})

afterEach(async () => {
  vi.useRealTimers()
  vi.restoreAllMocks()
  setEnv(given)
  await worker.end()
  fs.rmSync(folder, { recursive: true })
})

describe('the daily backup', () => {
  it('is made once a day, also by several workers', async () => {
    expect(await problemsAfter(0)).toMatchObject([{ check: 'backup', title: 'There’s no recent backup' }])
    await Promise.all([backUp(0), backUp(0), backUp(0)])
    await backUp(24 * hour - 1)
    expect(files()).toEqual([expect.stringMatching(/Z-daily\.backup\.gz$/)])
    expect(await runHealthChecks(60_000)).toMatchObject({ status: 'ok', lastBackupAt: after(0).toISOString() })
    expect((await renderMetrics()).text).toContain(`\nquorum_last_backup_timestamp_seconds ${start / 1000}\n`)
    await backUp(24 * hour)
    expect(files()).toHaveLength(2)
  })

  it('is not held up by a clock that was far ahead', async () => {
    await backUp(1_000 * hour)
    await backUp(0)
    expect(files()).toHaveLength(2)
  })

  it('yields to a timer that runs the command, and takes over when that stops', async () => {
    const olga = await aMember('Olga', 'organizer')
    // Under `--date`, the command needs our clock.
    const clock = Object.entries(process.env).filter(([name]) => /^(?:LD_PRELOAD|FAKETIME)/.test(name))
    const own = { NODE_ENV: 'test', QUORUM_DATA: folder, DATABASE_URL: databaseUrl } as const
    const settings = { ...Object.fromEntries(clock), ...own }
    expect(spawnSync(process.execPath, ['lib/cli/backup.ts'], { env: settings }).status).toBe(0)
    expect((await getBackupStatus(olga)).madeAt?.getTime()).toBeGreaterThan(start)
    expect(await getBackupStatus(visitor)).toEqual({
      daily: true,
      bucketDays: null,
      hasCopyTarget: false,
      lacksDailyCopy: false,
      madeAt: null,
    })
    await backUp(25.5 * hour)
    expect(files()).toHaveLength(1)
    await backUp(26.5 * hour)
    expect(files()).toHaveLength(2)
  })

  it('is not made, promised or missed with BACKUPS=off', async () => {
    const promise = async () => renderToStaticMarkup(createElement(BackupPrivacyText, await getBackupStatus(visitor)))
    await backUp(0)
    expect(await promise()).toContain('once a day')
    use({ backups: 'off' })
    await backUp(30 * hour)
    expect([files().length, await problemsAfter(30 * hour)]).toEqual([1, []])
    expect(await promise()).toContain('isn’t making daily backups')
  })

  it('is missed in a container without a volume', async () => {
    use({ data: { folder, lasts: false, embedded: false } })
    await backUp(0)
    expect(files()).toEqual([])
    expect(await problemsAfter(0)).toMatchObject([{ advice: expect.stringContaining('no volume') }])
    expect((await getBackupStatus(visitor)).daily).toBe(false)
  })

  it('reports a failure to organizers and metrics, and is tried again after five minutes', async () => {
    const repair = blockFolder()
    await backUp(0)
    const problems = await getHealthProblems(await aMember('Olga', 'organizer'))
    expect(renderToStaticMarkup(createElement(FailedHealthChecks, { problems }))).toContain(
      `${backups()} is not a folder`,
    )
    expect(await getHealthProblems(await aMember('Ana'))).toEqual([])
    expect((await renderMetrics()).text).toMatch(/\{check="mail"\} 0\n.*\{check="backup"\} 1\n[\s\S]*_free_bytes \d+\n/)
    repair()
    await backUp(4)
    expect(files()).toEqual([])
    await backUp(5)
    expect([files().length, await problemsAfter(5)]).toEqual([1, []])
  })

  it('leaves no file and no error at a stop, and the next worker makes it', async () => {
    await backUp(0, AbortSignal.abort())
    expect([files(), await db().backupState.findFirst()]).toMatchObject([[], { error: null }])
    await backUp(0)
    expect(files()).toHaveLength(1)
  })

  it('gives up rather than use the space that the database needs', async () => {
    const options = { spare: Number.MAX_SAFE_INTEGER, signal: new AbortController().signal }
    await expect(saveDailyBackup(backups(), databaseUrl, options)).rejects.toThrow(/no room left/)
    expect(files()).toEqual([])
  })

  it('replaces only the oldest daily backup', async () => {
    const daily = Array.from({ length: 14 }, (_, day) => `quorum-2020-01-${10 + day}T030000.000Z-daily.backup.gz`)
    const byCommand = ['2018', '2019'].flatMap((year) =>
      daily.map((name) => name.replace(/2020(.*)-daily/, `${year}$1`)),
    )
    fs.mkdirSync(backups())
    for (const name of [...daily, ...byCommand]) fs.writeFileSync(join(backups(), name), '')
    await backUp(0)
    expect(files().toSorted().slice(0, -1)).toEqual([...byCommand, ...daily.slice(1)])
  })

  it('can be restored, and is due at once on the new machine', async () => {
    await aMember('Olga', 'organizer')
    await backUp(0)
    const target = await migratedDatabase()
    await restoreBackup(target, join(backups(), files()[0] ?? ''))
    expect(await rowsOf(target, 'SELECT "name" FROM "Person"')).toEqual([{ name: 'Olga' }])
    expect(await rowsOf(target, 'SELECT * FROM "BackupState"')).toEqual([])
  })

  it('begins a minute after the start, and only beside a worker', async () => {
    const watchFor = (ms: number, hasWorker: boolean) => {
      vi.useFakeTimers({ toFake: ['setInterval'] })
      const watch = startHealthMonitor({ hasWorker })
      vi.advanceTimersByTime(ms)
      vi.useRealTimers()
      return watch
    }
    await watchFor(59_999, true).stop()
    await watchFor(60_000, false).stop()
    expect([await db().backupState.count(), await db().siteProblem.count()]).toEqual([0, 1])
    onTestFinished(watchFor(60_000, true).stop)
    await expect.poll(async () => (await db().backupState.findFirst())?.byWorker).toBe(true)
  })
})

/** Sends through a mail server with these replies, for the rest of the test. */
async function useSmtp(replies: Partial<SmtpReplies>): Promise<SmtpReplies> {
  const smtp = await startSmtp()
  onTestFinished(async () => {
    await closeTransport()
    await smtp.close()
  })
  use({ mailUrl: smtp.url })
  return Object.assign(smtp.replies, replies)
}

/** Makes the first attempt at an email to each, and leaves their jobs as after a failure. */
async function email(...names: string[]): Promise<void> {
  for (const name of names) {
    const mail = { kind: 'test', to: `${name}@example.org`, payload: { personId: '' } } as const
    const { id } = await transaction((tx) => enqueueMail(tx, mail))
    await workers['send-mail']({ mailId: id }, { attempt: 1, last: false }).catch(() => undefined)
  }
  await db().$executeRaw`UPDATE graphile_worker._private_jobs SET attempts = 1, run_at = now() + interval '1 day'`
}

describe('refused email', () => {
  beforeEach(() => use({ backups: 'off' }))

  it('is a problem after five minutes, until the emails are sent', async () => {
    const replies = await useSmtp({ login: '535 wrong password' })
    await email('ana')
    expect(await problemsAfter(4)).toEqual([])
    expect(await runHealthChecks(60_000, after(6))).toMatchObject({
      status: 'degraded',
      problems: [{ check: 'mail', advice: expect.stringContaining('MAIL_URL') }],
    })
    replies.login = '235 welcome'
    await deliver()
    expect(await problemsAfter(6)).toEqual([])
  })

  it.each([
    ['550 5.1.1 No such user', ['ana', 'bo', 'cy'], 0],
    ['450 4.2.0 Greylisted', ['ana'], 0],
    ['452 4.2.2 Mailbox full', ['ana', 'ana', 'ana'], 0],
    ['550 No', ['ana', 'bo'], 0],
    ['550 No', ['ana', 'bo', 'cy'], 1],
    ['554 5.7.1 Relay access denied', ['ana'], 1],
  ])('with “%s” to %j counts as %i problems', async (recipient, names, count) => {
    await useSmtp({ recipient })
    await email(...names)
    expect(await problemsAfter(10)).toHaveLength(count)
  })

  it('is recognized and grouped by its stored cause, whatever the text says', async () => {
    await useSmtp({ login: '535 wrong password' })
    await email('ana', 'bo')
    await db().$executeRaw`UPDATE "OutgoingMail" SET "lastError" = 'Not MAIL_BROADCAST_URL, ' || "recipient"`
    expect(await problemsAfter(6)).toMatchObject([{ title: 'Email isn’t going out (2 emails waiting)' }])

    const reason = expect.stringMatching(/^The mail server didn’t accept our user name .* 535 wrong password$/)
    expect(valued(await getRetryingMails(await aMember('Olga', 'organizer')))).toEqual([{ count: 2, reason }])
  })

  it('is no problem if a few full mailboxes remain of an invitation', async () => {
    await useSmtp({ recipient: (to) => (to.startsWith('di') ? '250 known' : '452 4.2.2 Mailbox full') })
    await email('ana', 'bo', 'cy', 'di')
    expect(await problemsAfter(10)).toEqual([])
  })
})

describe('the email to organizers', () => {
  const alert = (minutes: number) => alertOrganizers(after(minutes))
  const alerts = async () => (await queued()).filter((line) => line.startsWith('site-problem'))

  it('is sent once for a lasting problem, also by several servers, and again after a recovery', async () => {
    const olga = await aMember('Olga', 'organizer')
    await aMember('Ana')
    const repair = blockFolder()
    await backUp(0)
    await alert(0)
    await alert(4)
    expect(await alerts()).toEqual([])
    await Promise.all([alert(5), alert(5), alert(5)])
    await alert(2 * hour)
    expect(await alerts()).toEqual([`site-problem ${olga.email}`])
    await deliver()
    expect(await mailbox(olga.email)).toMatchObject([
      { subject: expect.stringContaining('The daily backup failed'), text: expect.stringContaining('is not a folder') },
    ])
    repair()
    await backUp(2 * hour)
    await alert(3 * hour)
    await alert(30 * hour)
    await alert(30 * hour + 5)
    expect(await alerts()).toHaveLength(2)
  })

  it('is not repeated if only one of two servers has the problem', async () => {
    await aMember('Olga', 'organizer')
    for (let minutes = 0; minutes < 40; minutes += 3) {
      use({ backups: minutes % 2 === 0 ? 'daily' : 'off' })
      await alert(minutes)
    }
    expect(await alerts()).toHaveLength(1)
  })

  it.each([
    ['a wrong password', { login: '535 wrong password' }],
    ['a used-up quota', { recipient: '550 5.4.5 Daily sending quota exceeded' }],
  ])('tells of %s at the server for subscribers, through the other server', async (_name, replies) => {
    const olga = await aMember('Olga', 'organizer')
    const broadcast = await startSmtp()
    onTestFinished(broadcast.close)
    Object.assign(broadcast.replies, replies)
    await useSmtp({})
    use({ backups: 'off', mailBroadcastUrl: broadcast.url })
    const mail = { kind: 'test', to: 'subscriber@example.org', payload: { personId: '' } } as const
    const { id } = await transaction((tx) => enqueueMail(tx, mail))
    const test = async () => ({ subject: 'Hi', text: 'Hi', html: 'Hi', headers: subscriberFooter('token').headers })
    await expect(sendQueuedMail({ ...mailTemplates, test }, id, { attempt: 1, last: false })).rejects.toThrow()
    await email('ana')
    await db().$executeRaw`UPDATE "OutgoingMail" SET "sentAt" = "sentAt" + interval '5 minutes'`
    expect(await problemsAfter(6)).toMatchObject([{ title: 'Email to subscribers isn’t going out (1 email waiting)' }])
    await alert(6)
    await alert(12)
    expect(await alerts()).toEqual([`site-problem ${olga.email}`])
  })

  it('waits until email works', async () => {
    await aMember('Olga', 'organizer')
    const replies = await useSmtp({ login: '535 wrong password' })
    await email('ana')
    await alert(6)
    await alert(12)
    expect(await alerts()).toEqual([])
    replies.login = '235 welcome'
    await deliver()
    await alert(13)
    expect(await alerts()).toHaveLength(1)
  })
})

describe('backups that outlive the server', () => {
  const tidy = (minutes: number) => expireAndCopyBackups(after(minutes), new AbortController().signal)

  it.each(['a folder', 'a command'])('reports a failed copy to %s, and retries it', async (kind) => {
    const target = join(folder, 'other disk')
    const data = { folder: join(folder, 'it’s $(here)'), lasts: true, embedded: true }
    use({ data, backupCopy: kind === 'a folder' ? target : `cp "{}" '${target}/' 2>/dev/null` })
    await backUp(0)
    await tidy(0)
    expect(await problemsAfter(0)).toMatchObject([{ check: 'backup-copy' }])
    fs.mkdirSync(target)
    await tidy(4)
    expect(fs.readdirSync(target)).toEqual([])
    await tidy(5)
    expect(await problemsAfter(5)).toEqual([])
    const [name = ''] = fs.readdirSync(target)
    expect(fs.readFileSync(join(target, name))).toEqual(fs.readFileSync(join(data.folder, 'backups', name)))
  })

  it.each<[Partial<Env>, boolean]>([
    [{}, true],
    [{ mode: 'local' }, false],
    [{ backupReminder: false }, false],
    [{ backups: 'off' }, false],
    [{ backupCopy: '/mnt/copies' }, false],
    [{ backupBucket: { url: 'http://127.0.0.1/copies', keyId: 'id', secret: 'secret', region: null } }, false],
  ])('with %o, asks organizers for a daily copy (%s), and stays healthy', async (change, lacksDailyCopy) => {
    use({ mode: 'production', ...change })
    await backUp(0)

    expect(await getBackupStatus(await aMember('Olga', 'organizer'))).toMatchObject({ lacksDailyCopy })
    expect(await getBackupStatus(visitor)).toMatchObject({ lacksDailyCopy: false })
    expect(await problemsAfter(0)).toEqual([])
  })

  it('reports a backup whose file is gone, and makes another', async () => {
    await backUp(0)
    fs.rmSync(backups(), { recursive: true })
    expect(await problemsAfter(1)).toMatchObject([{ title: 'The last backup is missing' }])
    for (const minutes of [2, 12]) await backUp(minutes)
    expect([files().length, await problemsAfter(12)]).toEqual([1, []])
  })

  it('deletes backups of any kind after a year, if a newer one is good and the clock stays there', async () => {
    const old = ['quorum-2020-01-01T000000.000Z-before-x.backup.gz', 'quorum-2020-01-02T000000.000Z.backup.gz']
    fs.mkdirSync(backups())
    for (const name of ['mine.gz', ...old]) fs.writeFileSync(join(backups(), name), '')
    const realNow = performance.now.bind(performance)
    const hoursLater = (hours: number) =>
      vi.spyOn(performance, 'now').mockImplementation(() => realNow() + hours * 3_600_000)
    await tidy(0)
    hoursLater(13)
    await expect(tidy(0)).rejects.toThrow('is cut off')
    await backUp(0)
    await backUp(25 * hour)
    await tidy(400 * 24 * hour)
    expect(files()).toHaveLength(5)
    hoursLater(26)
    await tidy(0)
    expect(files()).toEqual(['mine.gz', expect.stringContaining('daily'), expect.stringContaining('daily')])
  })
})

it('emails a lasting problem again each week', async () => {
  await aMember('Olga', 'organizer')
  const week = 7 * 24 * hour
  const counts = []
  for (const minutes of [0, 5, week, week + 5, week + 6]) {
    await alertOrganizers(after(minutes))
    counts.push((await queued()).length)
  }
  expect(counts).toEqual([0, 1, 1, 2, 2])
})

it('reports schedules and jobs that a wrong clock has stopped, and a worker’s start repairs them', async () => {
  use({ backups: 'off' })
  await worker.query(`
    INSERT INTO graphile_worker._private_known_crontabs VALUES ('remind-guests', now(), now() + interval '10 days')
      ON CONFLICT (identifier) DO UPDATE SET last_execution = excluded.last_execution;
    SELECT graphile_worker.add_job('ask-approval', run_at => now() + interval '10 days');
    UPDATE graphile_worker._private_jobs SET created_at = run_at`)
  expect(await problemsAfter(0)).toMatchObject([{ title: 'Scheduled work has stopped' }])
  const { promise: ran, resolve } = Promise.withResolvers<void>()
  const running = await startWorker({ 'ask-approval': async () => resolve() })
  await ran
  await running.stop()
  expect(await problemsAfter(0)).toEqual([])
})

it('counts a pooler’s limit as an outage, and names it for 15 minutes', async () => {
  use({ backups: 'off' })
  const refusal = new Error(
    '(EMAXCONNSESSION) max clients reached in session mode - max clients are limited to pool_size: 15',
  )
  // Long ago, so that the tests after this one don't see the problem.
  vi.useFakeTimers({ toFake: ['Date'], now: after(-1_000 * hour) })
  expect(await withOutageReporting(Promise.reject(refusal)).catch(isOutage)).toBe(true)
  vi.useRealTimers()
  expect(await problemsAfter(-1_000 * hour + 14)).toMatchObject([
    { advice: expect.stringContaining('DATABASE_CONNECTIONS') },
  ])
  expect(await problemsAfter(-1_000 * hour + 16)).toEqual([])
  expect(poolSizesOf(25)).toEqual({ main: 10, boards: 4, jobs: 5, rateLimits: 2 })
  expect(poolSizesOf(12)).toEqual({ main: 3, boards: 2, jobs: 2, rateLimits: 1 })
})

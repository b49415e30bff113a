import { expect, it } from 'vitest'
import {
  type BackupFacts,
  findHealthProblems,
  type HealthFacts,
  hasWorkingDailyBackups,
  type MailFailureGroup,
} from '#domains/health/rules'

const now = new Date('2027-03-14T12:00:00Z')
const hoursAgo = (hours: number) => new Date(now.getTime() - hours * 3_600_000)
const backup: BackupFacts = { madeAt: hoursAgo(1), byWorker: true, error: null, onVolume: true, missingFile: null }
const healthy: HealthFacts = {
  now,
  uptime: 3_600,
  disk: { folder: '/data', free: 5e9, total: 1e11 },
  embedded: true,
  database: 'up',
  jobs: { worker: 'up', oldest: 0 },
  mailFailures: [],
  connectionRefusedAt: null,
  copyError: null,
  canDrawPictures: true,
  backup,
}
const disk = (free: number, total: number) => ({ disk: { folder: '/data', free, total } })
const said = (change: Partial<HealthFacts>) =>
  findHealthProblems({ ...healthy, ...change }).map(({ check, title, advice }) => `${check}: ${title}. ${advice}`)

it.each<[string, Partial<HealthFacts>]>([
  ['a healthy site', {}],
  ['1 GB free on a large disk', disk(1e9, 1e12)],
  ['a tenth free on a small disk', disk(1e8, 1e9)],
  ['a nightly timer on a day of 25 hours', { backup: { ...backup, madeAt: hoursAgo(25.2) } }],
  ['a site that has just started', { uptime: 299, backup: { ...backup, madeAt: null } }],
  ['backups that are turned off', { backup: null }],
])('finds nothing in %s', (_name, change) => expect(said(change)).toEqual([]))

it.each<[Partial<HealthFacts>, RegExp]>([
  [disk(9e8, 1e12), /^disk: The disk is almost full\. The disk with \/data has 900 MB left\. Delete/],
  [{ canDrawPictures: false }, /^pictures: Pictures can’t be drawn\. Uploads fail/],
  [disk(0, 1e9), /^disk: The disk is full\. The disk with \/data has 0 MB/],
  [{ database: 'disk-full' }, /^disk: The disk is full\. The disk with \/data/],
  [{ database: 'disk-full', embedded: false }, /^disk: The database’s disk is full\. Changes can’t be saved\./],
  [{ database: 'read-only' }, /^database: .*standby/],
  [{ database: 'down', jobs: null }, /^database: We can’t reach/],
  [{ jobs: { worker: 'down', oldest: 900 } }, /^jobs: .*No worker takes jobs\. Restart/],
  [{ jobs: { worker: 'up', oldest: 900 } }, /^jobs: .*waited for 15 minutes/],
  [{ backup: { ...backup, madeAt: hoursAgo(27) } }, /^backup: There’s no recent backup\. No worker/],
  [{ uptime: 300, backup: { ...backup, madeAt: null, onVolume: false } }, /^backup: .*no volume.*BACKUPS=off/],
  [{ uptime: 60, backup: { ...backup, error: 'No room.' } }, /^backup: The daily backup failed\. No room\./],
])('names the cause and the next step for %j', (change, words) => {
  expect(said(change)).toEqual([expect.stringMatching(words)])
})

it('reports the server for subscribers while other email goes out, and the main server first', () => {
  const failure = { cause: 'password', command: 'AUTH PLAIN', count: 2, since: hoursAgo(1), recipients: 0 } as const
  const main: MailFailureGroup = { ...failure, setting: 'MAIL_URL', reason: 'One.', response: null, lastSentAt: now }
  const broadcast: MailFailureGroup = { ...main, setting: 'MAIL_BROADCAST_URL', reason: 'Other.' }
  expect(said({ mailFailures: [main] })).toEqual([])
  expect(said({ mailFailures: [broadcast] })).toEqual([
    `mail: Email to subscribers isn’t going out (2 emails waiting). ${broadcast.reason}`,
  ])
  const both = [broadcast, main].map((refusal) => ({ ...refusal, lastSentAt: hoursAgo(2) }))
  expect(said({ mailFailures: both })).toEqual([`mail: Email isn’t going out (4 emails waiting). ${main.reason}`])
})

it.each<[string, Partial<BackupFacts>, boolean]>([
  ['the worker makes them', {}, true],
  ['a timer makes them', { byWorker: false }, true],
  ['a worker apart has the volume', { onVolume: false }, true],
  ['the command made one in a container without a volume', { onVolume: false, byWorker: false }, false],
  ['they fail', { error: 'No room.' }, false],
  ['they have stopped', { madeAt: hoursAgo(30) }, false],
])('knows whether backups are daily if %s', (_name, change, daily) => {
  expect(hasWorkingDailyBackups({ ...healthy, backup: { ...backup, ...change } })).toBe(daily)
})

import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import type { S3mini } from 's3mini'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { BackupPrivacyText } from '#components/privacy/backup-retention-text.tsx'
import { backUpIfDue, copyToBucketIfDue } from '#domains/health/daily-backup'
import { getBackupStatus, runHealthChecks } from '#domains/health/queries'
import { visitor } from '#lib/auth/actor'
import { checkBucket, describeOtherFolders, tryBucket } from '#lib/cli/checks/bucket'
import { askForBucket } from '#lib/cli/setup/bucket-questions'
import { confirmLeavingCopies } from '#lib/cli/setup/starting-data'
import { Bucket } from '#lib/db/backup/bucket'
import { ensureOwnFolder, findNewestCopies, newFolderName } from '#lib/db/backup/bucket-folders'
import { restoreBackup } from '#lib/db/backup/restore'
import { saveBackup } from '#lib/db/backup/save-and-rotate'
import { type BucketSettings, env, setEnv } from '#lib/env'
import { dayMs, minuteMs } from '#lib/time/lengths'
import { migratedDatabase } from '#tests/integration/support/other-database'
import { freePort } from '#tests/support/network/ports'
import { backupNameAt, readOnlyKey, type Storage, startStorage, storageKey } from '#tests/support/network/storage'
import { needsProc } from '#tests/support/runner/needs'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('the backup was not copied to the bucket')

const given = env()
const { signal } = new AbortController()
let storage: Storage
let s3: S3mini
let settings: BucketSettings
let folder: string
let start: number

beforeAll(async () => {
  storage = await startStorage()
  await storage.aBucket()
}, 600_000)
afterAll(() => storage.stop())

beforeEach(async () => {
  ;({ s3, settings } = await storage.aBucket())
  start = Date.now()
  folder = mkdtempSync(join(tmpdir(), 'quorum-data-'))
  setEnv({
    ...given,
    siteUrl: 'https://meet.example.org',
    data: { folder, lasts: true, embedded: true },
    backupBucket: settings,
  })
})

afterEach(() => {
  setEnv(given)
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

const backups = () => join(folder, 'backups')
const daysOld = (days: number) => backupNameAt(start - days * dayMs)
const copy = (minutes = 0) => copyToBucketIfDue(new Date(start + minutes * minuteMs), signal)
const changeBucket = (change: Partial<BucketSettings>) => setEnv({ ...env(), backupBucket: { ...settings, ...change } })
const copyProblem = async () =>
  (await runHealthChecks(60_000)).problems.find(({ check }) => check === 'backup-copy')?.advice

/** A path for each version and each marker of a deletion. */
const stored = async () => (await s3.listObjects('/', '', undefined, { versions: true }))?.map(({ Key }) => Key).sort()

function aBackupFile(name: string): void {
  mkdirSync(backups(), { recursive: true })
  writeFileSync(join(backups(), name), 'A backup')
}

/** Puts a server in front of the storage, which answers with the status that `refuse` returns, if any. */
async function intercept(refuse: (request: IncomingMessage) => number | false): Promise<void> {
  const server = createServer((incoming, response) => {
    const { method, headers, url: path } = incoming
    const status = refuse(incoming)
    if (status) return void incoming.resume().on('end', () => response.writeHead(status).end())

    const outgoing = request({ host: '127.0.0.1', port: storage.port, method, headers, path, agent: false })
    incoming
      .pipe(outgoing)
      .on('response', (answer) => answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers)))
  })
  onTestFinished(() => server.close().closeAllConnections())
  await once(server.listen(0, '127.0.0.1'), 'listening')

  changeBucket({ url: settings.url.replace(`:${storage.port}`, `:${(server.address() as AddressInfo).port}`) })
}

it('takes the daily backup, whose restored database gets a folder of its own', async () => {
  vi.stubEnv('SITE_URL', env().siteUrl)
  const own = await ensureOwnFolder(env(), new Date(start))
  expect(await checkBucket(backups(), settings, env())).toMatchObject({ status: 'problem' })
  await backUpIfDue(new Date(), signal)
  await copy()
  expect(await checkBucket(backups(), settings, env())).toMatchObject({ status: 'fine' })

  const [first] = await findNewestCopies(new Bucket(settings), env())
  const file = join(folder, 'downloaded')
  await new Bucket(settings).download(first?.path ?? '', file)
  expect(readFileSync(file)).toEqual(readFileSync(join(backups(), first?.name ?? '')))

  await s3.putObject(`${own}/${daysOld(90)}`, 'old')
  setEnv({ ...env(), directUrl: await migratedDatabase() })
  await restoreBackup(env().directUrl, file)
  await saveBackup(backups(), env().directUrl)
  await copy()

  expect(await findNewestCopies(new Bucket(settings), env())).toMatchObject([{}, { folder: own }])
  expect(await stored()).toHaveLength(3)
  expect((await checkBucket(backups(), settings, env())).text).toContain(`old folder ${own}`)

  const withOtherSecret = newFolderName({ ...env(), secret: 'another' }, new Date())
  await s3.putObject(`${withOtherSecret}/${daysOld(90)}`, 'old')
  await s3.putObject(`${own}/${backupNameAt(Date.now())}`, 'newer than the restored one')
  expect(await describeOtherFolders(backups(), env())).toEqual(
    [own, withOtherSecret].map((name) => expect.stringContaining(`also has the folder ${name} (last copy `)),
  )
})

it('advises deleting no folder if the site was never restored', async () => {
  await s3.putObject(`${newFolderName(env(), new Date())}/${backupNameAt(Date.parse('2020-03-04T01:00Z'))}`, 'x')
  aBackupFile(daysOld(0))

  await copy()

  expect(await describeOtherFolders(backups(), env())).toEqual([
    expect.stringMatching(/also has.*March 4, 2020.*this site lacks/),
  ])
})

it('doesn’t take another folder’s copy for its own', async () => {
  await s3.putObject(`${newFolderName(env(), new Date())}/${daysOld(0)}`, 'x')
  aBackupFile(daysOld(3))

  await copy()

  expect(await checkBucket(backups(), settings, env())).toMatchObject({ status: 'problem' })
})

it('asks before a new site starts beside copies of its domain', async () => {
  vi.spyOn(console, 'log').mockImplementation(() => undefined)
  const answer = (typed: string) =>
    confirmLeavingCopies(env(), '', async (_question, suggestion) => typed || suggestion)
  await expect(answer('')).resolves.toBeUndefined()

  const path = `${newFolderName({ ...env(), secret: 'lost' }, new Date())}/${daysOld(1)}`
  await s3.putObject(path, 'x')

  await expect(answer('')).rejects.toThrow(`download ${path}, and add --backup FILE`)
  await expect(answer('yes')).resolves.toBeUndefined()

  const withBackup = async () =>
    confirmLeavingCopies(env(), (await saveBackup(backups(), env().directUrl)).file, async () => 'no')
  await expect(withBackup()).rejects.toThrow('To bring that site back')
  vi.stubEnv('SITE_URL', env().siteUrl)
  await expect(withBackup()).resolves.toBeUndefined()
})

it('is named on the privacy page, if the site has one', async () => {
  const text = async () => renderToStaticMarkup(createElement(BackupPrivacyText, await getBackupStatus(visitor)))
  expect(await text()).toMatch(/storage provider.*after 30 days/)

  setEnv(given)
  expect(await text()).not.toContain('storage provider')
})

it('notices a download that ends early without an error', async () => {
  await s3.putObject('copy', 'A backup')
  await intercept(({ url = '' }) => url.endsWith('/copy') && 200)

  await expect(new Bucket(env().backupBucket ?? settings).download('copy', join(folder, 'copy'))).rejects.toThrow(
    'is incomplete',
  )
})

it('names a full disk in a download', needsProc, async () => {
  await s3.putObject('copy', 'A backup')

  await expect(new Bucket(settings).download('copy', '/dev/full')).rejects.toThrow('no room for the backup')
})

it.each(['without versions', 'with versions', 'that can’t list versions, like R2'])(
  'deletes only its own copies after 30 days, in a storage %s',
  async (kind) => {
    if (kind === 'with versions') await s3.setBucketVersioning('Enabled')
    if (kind.endsWith('R2')) await intercept(({ url = '' }) => url.includes('versions') && 501)
    const own = await ensureOwnFolder(env(), new Date())
    const otherFolders = ['', `${own}0/`, `${own}/mine/`, `${newFolderName(env(), new Date())}/`]
    const kept = [
      `${own}/${daysOld(29)}`,
      `${own}/notes & <more>.txt`,
      ...otherFolders.map((other) => other + daysOld(99)),
    ]
    for (const path of [...kept, ...[31, 31, 40].map((days) => `${own}/${daysOld(days)}`)])
      await s3.putObject(path, 'x')
    await s3.deleteObject(`${own}/${daysOld(40)}`)
    aBackupFile(daysOld(0))

    await copy()

    expect(await copyProblem()).toBeUndefined()
    expect(await stored()).toEqual([...kept, `${own}/${daysOld(0)}`].sort())
  },
)

it('keeps the newest copy however old it is, also beside one from the future', async () => {
  const own = await ensureOwnFolder(env(), new Date())
  for (const days of [-400, 70]) await s3.putObject(`${own}/${daysOld(days)}`, 'x')
  aBackupFile(daysOld(60))

  await copy()

  expect(await stored()).toEqual([60, -400].map((days) => `${own}/${daysOld(days)}`))
})

it('reads lists of several pages', async () => {
  await s3.setBucketVersioning('Enabled')
  const own = await ensureOwnFolder(env(), new Date())
  for (let batch = 0; batch < 101; batch++)
    await Promise.all(Array.from({ length: 10 }, (_, at) => s3.putObject(`${own}/a-${batch}-${at}`, 'x')))
  await s3.putObject(`${own}/${daysOld(31)}`, 'x')
  aBackupFile(daysOld(0))

  await copy()

  expect((await stored())?.slice(1_010)).toEqual([`${own}/${daysOld(0)}`])
  expect(await findNewestCopies(new Bucket(settings), env())).toMatchObject([{ name: daysOld(0) }])
})

it('finds a site’s folder after a new domain or a new secret, but not another site’s', async () => {
  await s3.putObject(`${newFolderName(env(), new Date())}/${daysOld(1)}`, 'x')
  const countFor = async (change: object) =>
    (await findNewestCopies(new Bucket(settings), { ...env(), ...change })).length
  const siteUrl = 'https://other.example.org'
  const secret = 'another'

  expect([await countFor({ siteUrl }), await countFor({ secret }), await countFor({ siteUrl, secret })]).toEqual([
    1, 1, 0,
  ])
})

it('keeps its folder after a new domain, and starts another after a new secret', async () => {
  const folderWith = (change: object) => ensureOwnFolder({ ...env(), ...change }, new Date())
  const own = await folderWith({})

  expect(await folderWith({ siteUrl: 'https://other.example.org' })).toBe(own)
  expect(await folderWith({ secret: 'another' })).not.toBe(own)
})

it('reports an outage, and tries again after five minutes', async () => {
  let refusals = 3
  await intercept(({ method }) => method === 'PUT' && refusals-- > 0 && 503)
  aBackupFile(daysOld(0))

  await copy()
  await copy(4)
  expect(await copyProblem()).toMatch(/503.*may be down/)

  // One busy answer is no failure.
  refusals = 1
  await copy(5)
  expect([await copyProblem(), (await stored())?.length]).toEqual([undefined, 1])
})

it('reports a key that may not delete versions, and uploads only once meanwhile', async () => {
  await s3.setBucketVersioning('Enabled')
  await intercept(({ url = '' }) => url.includes('versions') && 403)
  aBackupFile(daysOld(0))

  for (const minutes of [0, 5]) await copy(minutes)

  expect(await copyProblem()).toMatch(/refused to delete files and their versions.*s3:ListBucketVersions/)
  expect(await stored()).toHaveLength(1)
})

it('uploads with a length and an MD5, and without the checksums and chunks that some storages refuse', async () => {
  const uploads: string[][] = []
  await intercept(({ method, headers }) => {
    if (method === 'PUT')
      uploads.push(
        Object.keys(headers)
          .filter((name) => /^(?:x-amz|content|transfer)-/.test(name))
          .sort(),
      )
    return false
  })
  aBackupFile(daysOld(0))

  await copy()

  expect(uploads).toEqual([['content-length', 'content-md5', 'content-type', 'x-amz-content-sha256', 'x-amz-date']])
})

describe('trying a bucket', () => {
  it.each([
    ['a wrong secret', async () => ({ secret: 'not-the-secret' }), /403 SignatureDoesNotMatch\). Check the key/],
    ['a wrong ID', async () => ({ keyId: 'not-the-id' }), /403 InvalidAccessKeyId\). Check the key’s ID/],
    ['a key that only reads', async () => readOnlyKey, /refused to save a file \(403.*address and name.*may be full/],
    [
      'no storage',
      async () => ({ url: `http://127.0.0.1:${await freePort()}/copies` }),
      /can’t reach the bucket \(ECONNREFUSED/,
    ],
    ['a mistyped name', async () => ({ url: `${settings.url}x` }), /address and name/],
  ])('names %s, as the health check does, without the key', async (_, change, message) => {
    const wrong = { ...settings, ...(await change()) }
    changeBucket(wrong)
    aBackupFile(daysOld(0))
    await copy()

    for (const text of [(await tryBucket(wrong)).text, await copyProblem()]) {
      expect(text).toMatch(message)
      for (const part of [wrong.keyId, wrong.secret]) expect(text).not.toContain(part)
    }
  })

  it('refuses one that anyone can read', async () => {
    const open = await storage.aBucket('public')

    expect(await tryBucket(open.settings)).toEqual({
      status: 'problem',
      text: expect.stringContaining('Make it private'),
    })
  })

  it('asks again until it works, and leaves nothing in it', async () => {
    const print = vi.spyOn(console, 'log').mockImplementation(() => undefined)
    await s3.setBucketVersioning('Enabled')
    const typed = [
      'my-bucket',
      's3://my-bucket',
      settings.url,
      storageKey.keyId,
      'a typo',
      '',
      '',
      ` ${storageKey.secret} `,
    ]

    const answers = await askForBucket({}, async (_question, suggestion) => (typed.shift() ?? 'none') || suggestion)

    expect(answers).toMatchObject({ BACKUP_BUCKET_URL: settings.url, BACKUP_BUCKET_SECRET: storageKey.secret })
    expect(print).toHaveBeenLastCalledWith(expect.stringContaining('Check the key'))
    expect(await stored()).toEqual([])
  })
})

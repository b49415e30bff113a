import { createWriteStream } from 'node:fs'
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { gunzipSync, gzipSync } from 'node:zlib'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { createSession } from '#domains/people/person/store'
import { leaveLocalMode } from '#domains/sample/leave-local-mode'
import { scheduleUpcomingSampleEvents } from '#domains/sample/schedule-upcoming-events'
import { seedEmptySite, seedSample } from '#domains/sample/seed'
import { saveAccessSettings } from '#domains/site/store'
import { writeBackup } from '#lib/db/backup/backup'
import { restoreBackup } from '#lib/db/backup/restore'
import { backupsToKeep, saveAtomically, saveBackup } from '#lib/db/backup/save-and-rotate'
import { db, transaction } from '#lib/db/client'
import { newClient } from '#lib/db/connection'
import { applyMigrations, migrate, migrateJobQueueTables } from '#lib/db/migrate/migrate'
import { readMigrations } from '#lib/db/migrate/read-migration-files'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { aDatabaseWith } from '#tests/integration/support/earlier-schema'
import { emptyDatabase, migratedDatabase, switchDatabase } from '#tests/integration/support/other-database'
import { databaseUrl } from '#tests/support/database/database'
import { fingerprint } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'

let folder: string

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorum-backups-'))
})

afterEach(async () => {
  await rm(folder, { recursive: true, force: true })
})

const server = (text: string, url = databaseUrl) => rowsOf(url, text)

/** Loads the sample community with its series, texts with special characters, and two jobs: one waiting, one locked. */
async function fill(): Promise<void> {
  await seedSample()
  const name = 'Zoë\t\\N\\.\r\n\u2028"quoted", 日本 \\'
  const zoe = await db().person.create({ data: { id: newId(), email: 'zoe@example.org', name } })
  await scheduleUpcomingSampleEvents()
  const { id: seriesId } = await db().series.findFirstOrThrow()
  await db().stoppedSeries.create({ data: { seriesId, email: zoe.email } })
  await db().seriesRegular.create({ data: { seriesId, personId: zoe.id } })
  const bytes = Uint8Array.from([0, 10, 92, 46, 255])
  const cover = { create: { id: newId(), large: bytes, small: bytes, width: 1, height: 1 } }
  await db().series.update({ where: { id: seriesId }, data: { cover, coverAlt: 'A table' } })
  for (const key of ['one', 'two'])
    await transaction((tx) =>
      enqueueJob(tx, 'board-closed', { boardId: newId() }, { key, runAt: new Date('2030-01-01') }),
    )
}

let saved: ReturnType<typeof saveSample> | undefined

/** A backup of the sample community, made once. `content` is what restoring it gives. */
function aBackup(): ReturnType<typeof saveSample> {
  saved ??= saveSample()
  return saved
}

async function saveSample() {
  await fill()
  const content = await contentOf(databaseUrl)
  // Neither is restored: sessions may have ended since, and the worker that locked the job is gone.
  const { id: personId } = await db().person.findFirstOrThrow()
  await createSession(db(), personId, '', new Date())
  await db()
    .$executeRaw`UPDATE graphile_worker._private_jobs SET locked_at = now(), locked_by = 'gone' WHERE key = 'two'`
  const { file, rows } = await saveBackup(folder, databaseUrl)
  return { whole: await readFile(file), mode: (await stat(file)).mode & 0o777, rows, content }
}

/** All rows, except those with the dates of migrations. */
const contentOf = (url: string) => fingerprint(url, ['public._prisma_migrations'])

/** Without the one job that a restore adds. */
async function restoredContentOf(url: string): Promise<Record<string, string>> {
  const added = await server(`DELETE FROM graphile_worker._private_jobs WHERE key = 'silent-restore' RETURNING id`, url)
  expect(added).toHaveLength(1)

  return contentOf(url)
}

it('restores all rows, waiting jobs and sequences', async () => {
  const { whole, mode, rows, content } = await aBackup()
  expect(mode).toBe(0o600)
  const file = join(folder, 'whole.gz')
  await writeFile(file, whole)
  const target = await emptyDatabase()
  expect(await restoreBackup(target, file)).toMatchObject({ rows, migrated: [] })
  expect(await restoredContentOf(target)).toEqual(content)
  const constraints = `SELECT conname, pg_get_constraintdef(oid) AS text FROM pg_constraint ORDER BY 1, 2`
  expect(await server(constraints, target)).toEqual(await server(constraints))
  const next = await server(`SELECT graphile_worker.add_job('send-mail', '{}'::json)`, target)
  expect(next).toHaveLength(1)
})

async function aBackupForMembersOnly(): Promise<string> {
  await seedEmptySite('Tea')
  await saveAccessSettings(db(), { access: 'members', memberDomains: ['staff.example.org'] })
  return (await saveBackup(folder, databaseUrl)).file
}

it('keeps a site for members only, also when it moves online', async () => {
  const file = await aBackupForMembersOnly()
  const target = await migratedDatabase()

  expect(await restoreBackup(target, file)).toMatchObject({ access: 'members' })
  await switchDatabase(target)
  await leaveLocalMode()

  expect(await db().site.findMany()).toMatchObject([{ access: 'members', memberDomains: ['staff.example.org'] }])
})

it('restores no site for members only under a running server, which takes it for public', async () => {
  const file = await aBackupForMembersOnly()
  const target = await migratedDatabase()
  const listener = newClient(target, 'quorum-listen')
  await listener.connect()

  await expect(restoreBackup(target, file).finally(() => listener.end())).rejects.toThrow('Stop the site')

  expect(await server('SELECT FROM "Site"', target)).toEqual([])
})

it('is a consistent snapshot while others write', async () => {
  await db().person.create({ data: { id: newId(), email: 'zoe@example.org', name: 'Zoe' } })
  // A large incompressible value in one of the first tables, so that the file is written while later tables are still
  // unread.
  await db().$executeRaw`
    INSERT INTO "AuditEntry" (id, act, subject, detail)
    SELECT gen_random_uuid(), 'test', 'test', jsonb_build_object('noise', (SELECT string_agg(md5(random()::text || m), '') FROM generate_series(n, n + 60) AS m))
      FROM generate_series(1, 400) AS n`
  const before = await contentOf(databaseUrl)
  const parts: Buffer[] = []
  const slow = new Writable({
    write: (part: Buffer, _encoding, done) => {
      const first = parts.push(part) === 1
      const change = first ? server('DELETE FROM "Person" WHERE email = \'zoe@example.org\'') : Promise.resolve()
      change.then(() => done(), done)
    },
  })
  await writeBackup(databaseUrl, slow)
  expect(parts.length).toBeGreaterThan(1)
  const file = join(folder, 'moment.gz')
  await writeFile(file, Buffer.concat(parts))
  const target = await migratedDatabase()
  await restoreBackup(target, file)
  expect(await restoredContentOf(target)).toEqual(before)
  expect(await contentOf(databaseUrl)).not.toEqual(before)
})

it('restores a backup of an earlier version and migrates it', async () => {
  const all = (await readMigrations()).migrationDirectories.map(({ path }) => path)
  const earlier = await emptyDatabase()
  await applyMigrations(earlier, all.slice(0, 1))
  await migrateJobQueueTables(earlier)
  await server(`INSERT INTO "Person" (id, email, name) VALUES ('${newId()}', 'ada@example.org', 'Ada')`, earlier)
  const book = `'${newId()}', 'raft', 'Raft', 'book', ''`
  await server(`INSERT INTO "Resource" (id, slug, title, kind, line) VALUES (${book})`, earlier)
  const { file } = await saveBackup(folder, earlier, all[1] ?? '')
  expect(file).toContain(`-before-${all[1]}`)

  const target = await emptyDatabase()
  expect((await restoreBackup(target, file)).migrated).toEqual(all.slice(1))
  expect(await server('SELECT name FROM "Person"', target)).toEqual([{ name: 'Ada' }])
  // It can be searched.
  expect(await server(`SELECT title FROM "SearchItem" WHERE words @@ 'raft'`, target)).toEqual([{ title: 'Raft' }])
})

it('runs before migrations of an existing database, and stops them if it fails', async () => {
  const all = (await readMigrations()).migrationDirectories.map(({ path }) => path)
  const done = all.length - 2
  const earlier = await aDatabaseWith(all.slice(0, done))
  const asked: string[][] = []
  await expect(migrate(earlier, () => Promise.reject(new Error('no room')))).rejects.toThrow('no room')
  expect(await server('SELECT count(*)::int AS done FROM _prisma_migrations', earlier)).toEqual([{ done }])
  await migrate(earlier, async (pending) => void asked.push(pending))
  await migrate(earlier, async (pending) => void asked.push(pending))
  await migrate(await emptyDatabase(), async (pending) => void asked.push(pending))
  expect(asked).toEqual([all.slice(done)])
})

it.each([
  ['cut off', (whole: Buffer) => whole.subarray(0, whole.length - 40), /is cut off: its end is missing/],
  [
    'cut off in the text',
    (whole: Buffer) => gzipSync(gunzipSync(whole).subarray(0, -200)),
    /is cut off: its end is missing/,
  ],
  ['without some of its rows', (whole: Buffer) => gzipSync(lessOneRow(gunzipSync(whole))), /rows are missing/],
  ['overwritten in the middle', (whole: Buffer) => Buffer.from(whole).fill(255, 900, 908), /is damaged/],
  ['without its checksum', (whole: Buffer) => whole.subarray(0, -8), /is cut off/],
  ['other JSON', () => gzipSync('null\n'), /is not a backup of this site/],
  ['in a newer format', () => gzipSync('{"quorum":2}\n'), /was made by a newer version/],
  ['another file', () => Buffer.from('a letter to somebody'), /is not a backup of this site/],
  ['another compressed file', () => gzipSync('a letter\n'), /is not a backup of this site/],
  ['an empty file', () => Buffer.alloc(0), /is cut off|is not a backup/],
  ['of a newer version', newerVersion, /was made by a newer version \(20990101000000_later\)/],
])('refuses a file that is %s, and changes nothing', async (_how, change, sentence) => {
  const file = join(folder, 'changed.gz')
  await writeFile(file, change((await aBackup()).whole))
  const target = await emptyDatabase()
  await expect(restoreBackup(target, file)).rejects.toThrow(sentence)
  expect(await contentOf(target)).toEqual({})
})

function lessOneRow(text: Buffer): Buffer {
  const lines = text.toString('utf8').split('\n')
  const at = lines.findIndex((line) => line.includes('zoe@example.org'))
  return Buffer.from(lines.toSpliced(at, 1).join('\n'))
}

function newerVersion(whole: Buffer): Buffer {
  return gzipSync(gunzipSync(whole).toString('utf8').replace('"migrations":[', '"migrations":["20990101000000_later",'))
}

const person = '{"table":"public.\\"Person\\"",'
const intruder = 'CREATE TABLE public.intruder ()'
const hostile: [string, string][] = [
  [person, `{"table":"public.\\"Person\\" ENABLE TRIGGER USER; ${intruder}; --",`],
  [person, '{"table":"pg_catalog.pg_authid",'],
  ['"columns":["id",', `"columns":["id) FROM STDIN; ${intruder}; --","id",`],
  ['"columns":["id",', '"columns":"id","rest":["id",'],
]

it('does not run SQL from table or column names in a file', async () => {
  const file = join(folder, 'hostile.gz')
  const text = gunzipSync((await aBackup()).whole).toString('utf8')
  const target = await migratedDatabase()
  for (const [from, to] of hostile) {
    expect(text).toContain(from)
    await writeFile(file, gzipSync(text.replace(from, to)))
    await expect(restoreBackup(target, file), to).rejects.toThrow(
      /holds a table that its version of this site does not/,
    )
    expect(await server(`SELECT to_regclass('public.intruder') AS intruder`, target)).toEqual([{ intruder: null }])
  }
  expect(await server('SELECT count(*)::int AS people FROM "Person"', target)).toEqual([{ people: 0 }])
})

it('restores only into an empty database, once, and again after a failure', async () => {
  const { whole, content } = await aBackup()
  const file = join(folder, 'whole.gz')
  await writeFile(file, whole)
  const target = await migratedDatabase()
  const breaking = join(folder, 'breaking.gz')
  const text = gunzipSync(whole).toString('utf8')
  await writeFile(breaking, gzipSync(text.replace('zoe@example.org\t', 'zoe@example.org\ttoo many\t')))
  await expect(restoreBackup(target, breaking)).rejects.toThrow()
  const both = await Promise.allSettled([restoreBackup(target, file), restoreBackup(target, file)])
  expect(both.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected'])
  expect(await restoredContentOf(target)).toEqual(content)
  await expect(restoreBackup(target, file)).rejects.toThrow(/is not empty \(public\..*into a new one only/)
})

it('keeps the newest of each kind and the files of others, but no partial ones, also in parallel', async () => {
  const ours = (day: number, kind = '') => `quorum-2020-01-${day}T030000.000Z${kind}.backup.gz`
  const others = ['letter.txt', 'video.mp4.partial', 'quorum-1-keep-this.backup.gz']
  for (const name of [...others, `${ours(10)}.partial`]) await writeFile(join(folder, name), '')
  for (let day = 10; day < 10 + backupsToKeep; day++)
    for (const kind of ['', '-before-x']) await writeFile(join(folder, ours(day, kind)), '')
  const [one, two] = await Promise.all([saveBackup(folder, databaseUrl), saveBackup(folder, databaseUrl)])
  expect(one?.file).not.toBe(two?.file)
  const names = await readdir(folder)
  expect(names).not.toContain(ours(11))
  expect(names).toEqual(expect.arrayContaining([ours(12), ours(10, '-before-x'), ...others]))
  expect(names.filter((name) => /gz\.partial|lock/.test(name))).toEqual([])
})

it('says what to do if the disk is full, and leaves no files', async () => {
  const full = (out: NodeJS.WritableStream) =>
    pipeline(async function* () {
      yield Buffer.alloc(100_000)
    }, createWriteStream('/dev/full')).finally(() => out.end())
  await expect(saveAtomically(folder, () => 'a.backup.gz', full)).rejects.toThrow(
    /^There is no room left for a backup in .* try again\.$/,
  )
  expect(await readdir(folder)).toEqual([])
})

it('says what to do if the path is not a folder', async () => {
  const file = join(folder, 'file')
  await writeFile(file, '')
  await expect(saveBackup(file, databaseUrl)).rejects.toThrow(/is not a folder/)
  await expect(restoreBackup(await emptyDatabase(), join(folder, 'nowhere.gz'))).rejects.toThrow(/There is no file/)
  await mkdir(join(folder, 'sub'))
  await expect(restoreBackup(await emptyDatabase(), join(folder, 'sub'))).rejects.toThrow(/is a folder/)
})

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { beforeEach, expect, it, vi } from 'vitest'
import { tellOrganizersOfRestore } from '#domains/organize/restore-notice'
import { restoreBackup } from '#lib/db/backup/restore'
import { saveBackup } from '#lib/db/backup/save-and-rotate'
import { db } from '#lib/db/client'
import { type Env, env } from '#lib/env'
import { aDatabaseFor, backupFileOf } from '#tests/integration/db/released-site'
import { switchDatabase } from '#tests/integration/support/other-database'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent } from '#tests/support/community/factories'

let folder: string

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorum-restore-'))
  await aMember('Olga', 'organizer')

  return async () => {
    vi.unstubAllEnvs()
    await rm(folder, { recursive: true })
  }
})

const runIn = (mode: Env['mode']) => vi.stubEnv('SITE_URL', mode === 'production' ? 'https://meet.example.org' : '')

async function backUpIn(mode: Env['mode']): Promise<string> {
  runIn(mode)
  return (await saveBackup(folder, env().directUrl)).file
}

async function restoreIn(mode: Env['mode'], file: string): Promise<void> {
  const url = await aDatabaseFor(file)
  runIn(mode)
  await restoreBackup(url, file)
  await switchDatabase(url)
}

async function edited(file: string, edit: (text: string) => string): Promise<string> {
  const copy = join(folder, 'edited.gz')
  await writeFile(copy, gzipSync(edit(gunzipSync(await readFile(file)).toString())))
  return copy
}

const auditEntries = () => db().auditEntry.findMany({ where: { act: 'backup-restored' } })

async function sentNotices() {
  await runDueJobs()
  return db().localMail.findMany({ where: { subject: { startsWith: 'Restored' } }, orderBy: { recipient: 'asc' } })
}

it('tells each organizer once of the backup’s time, what to redo, and the upcoming events', async () => {
  await aMember('Omar', 'organizer')
  await aMember('Mia')
  await anEvent({ title: 'Raft <b>night</b>' })
  await anEvent({ title: 'Picnic', status: 'cancelled' })
  await anEvent({ title: 'Unpublished', status: 'draft' })
  const madeAt = '2020-03-04T12:00:00.000Z'
  const file = await edited(await backUpIn('production'), (text) => text.replace(/(?<="madeAt":")[^"]+/, madeAt))

  await restoreIn('production', file)
  expect(await sentNotices()).toHaveLength(2)
  await tellOrganizersOfRestore()

  const notices = await sentNotices()
  expect(notices.map(({ recipient }) => recipient)).toEqual(['olga@example.org', 'omar@example.org'])
  expect(notices[0]?.text).toMatch(/Mar 4, 2020, \d.*cancellations and changes.*RSVP’d.*Raft <b>night/s)
  expect(notices[0]?.text).toContain('Canceled: Picnic')
  expect(notices[0]?.html).not.toMatch(/Unpublished|<b>night/)
  expect(await auditEntries()).toMatchObject([{ actorId: null, detail: { by: 'command-line', madeAt } }])
})

it('drops the unsent email about an earlier restore', async () => {
  await restoreIn('production', await backUpIn('production'))
  await tellOrganizersOfRestore()

  await restoreIn('production', await backUpIn('production'))

  expect(await sentNotices()).toMatchObject([{ text: expect.stringContaining('no upcoming events') }])
  expect(await auditEntries()).toHaveLength(2)
})

it.each([
  ['local', 'production'],
  ['production', 'local'],
] as const)('tells no one of a backup from %s mode that is restored in %s mode', async (from, to) => {
  await restoreIn(to, await backUpIn(from))

  expect([await sentNotices(), await auditEntries()]).toEqual([[], []])
})

it('takes an earlier release’s backup for a live site’s, unless its local mailbox has emails', async () => {
  await restoreIn('production', backupFileOf('0.3.0'))
  expect(await auditEntries()).toEqual([])

  await restoreIn('production', backupFileOf('0.1.0'))
  expect(await sentNotices()).toHaveLength(1)
})

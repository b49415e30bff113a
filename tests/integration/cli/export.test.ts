import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { exportToFolder } from '#domains/export/community/commands'
import { seedEmptySite } from '#domains/sample/seed'
import { saveAccessSettings } from '#domains/site/store'
import { db } from '#lib/db/client'
import { anEvent } from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'
import { allowLog } from '#tests/support/runner/strict-log'
import { commandEnv } from './command-env.ts'

allowLog('the export is missing from the audit log')

it('exports into the folder where it was typed, once', async () => {
  const { slug } = await anEvent({ title: 'Spring Tea' })
  const folder = mkdtempSync(join(tmpdir(), 'quorum-export-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const env = {
    ...commandEnv,
    INIT_CWD: folder,
    QUORUM_DATA: folder,
    DATABASE_URL: databaseUrl,
  } as const
  const run = () => spawnSync(process.execPath, ['lib/cli/export.ts', 'ours'], { encoding: 'utf8', env })
  expect(run()).toMatchObject({ status: 0, stdout: expect.stringContaining(join(folder, 'ours/public/index.html')) })
  expect(readFileSync(join(folder, `ours/public/events/${slug}.md`), 'utf8')).toContain('# Spring Tea')
  expect(run()).toMatchObject({ status: 1, stderr: expect.stringContaining('is not empty') })
  expect(await db().auditEntry.findMany()).toMatchObject([{ act: 'community-exported', actorId: null }])
})

it('exports a site for members only without public/, and never beside an earlier one', async () => {
  await seedEmptySite('Tea')
  const folder = mkdtempSync(join(tmpdir(), 'quorum-export-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  await exportToFolder(join(folder, 'earlier'))
  await saveAccessSettings(db(), { access: 'members' })

  const { stdout } = spawnSync(process.execPath, ['lib/cli/export.ts', join(folder, 'ours')], {
    encoding: 'utf8',
    env: { ...commandEnv, QUORUM_DATA: folder, DATABASE_URL: databaseUrl },
  })

  expect(stdout).toContain(join(folder, 'ours/private/website/index.html'))
  expect(stdout).toContain('for members only')
  expect(readdirSync(join(folder, 'ours')).sort()).toEqual(['README.txt', 'private'])
  expect(await exportToFolder(join(folder, 'earlier'))).toMatchObject({ failure: { code: 'folder-unusable' } })
})

it('exports although the database’s disk has no room for the audit entry', async () => {
  await anEvent()
  const folder = mkdtempSync(join(tmpdir(), 'quorum-export-'))
  onTestFinished(async () => {
    rmSync(folder, { recursive: true })
    await rowsOf(databaseUrl, 'DROP FUNCTION no_room CASCADE')
  })
  const fails = `'BEGIN RAISE EXCEPTION USING ERRCODE = ''53100''; END'`
  await rowsOf(databaseUrl, `CREATE FUNCTION no_room() RETURNS trigger LANGUAGE plpgsql AS ${fails}`)
  await rowsOf(databaseUrl, 'CREATE TRIGGER no_room BEFORE INSERT ON "AuditEntry" EXECUTE FUNCTION no_room()')
  expect(await exportToFolder(folder)).toMatchObject({ ok: true })
})

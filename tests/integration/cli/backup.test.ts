import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { emptyDatabase } from '#tests/integration/support/other-database'
import { aMember } from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { commandEnv } from './command-env.ts'

it('refuses to back up a database without people', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-backup-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const backUp = () =>
    spawnSync(process.execPath, ['lib/cli/backup.ts', folder], {
      encoding: 'utf8',
      env: { ...commandEnv, QUORUM_DATA: folder, DATABASE_URL: databaseUrl },
    })
  const empty = backUp()
  expect([empty.status, empty.stderr]).toEqual([1, expect.stringMatching(/There is nothing to back up: .* is empty\./)])
  expect(readdirSync(folder).filter((name) => name.endsWith('.gz'))).toEqual([])
  await aMember('Olga', 'organizer')
  expect(backUp()).toMatchObject({ status: 0, stdout: expect.stringMatching(/rows are backed up/) })
})

it('lists the access tokens that a restore brings back, what it holds, and says that the site is public', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-restore-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const { status, stdout } = spawnSync(
    process.execPath,
    ['lib/cli/restore.ts', 'tests/fixtures/releases/0.2.0.backup.gz'],
    {
      encoding: 'utf8',
      env: { ...commandEnv, QUORUM_DATA: folder, DATABASE_URL: await emptyDatabase() },
    },
  )
  expect(status).toBe(0)
  expect(stdout).toContain('revoke it again in Organize:\n  - Newsletter (olga@example.org)\n')
  expect(stdout).toContain('- The invitation to “Summer workshop” has 1 email left')
  expect(stdout).toContain('personal calendar address')
  expect(stdout).toContain('The restored site is public')
})

import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { db } from '#lib/db/client'
import { anEvent } from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { commandEnv } from './command-env.ts'

function runQuery(sql: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-db-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))

  return spawnSync(process.execPath, ['lib/cli/db.ts', sql], {
    encoding: 'utf8',
    env: { ...commandEnv, QUORUM_DATA: folder, DATABASE_URL: databaseUrl },
  })
}

it('prints the rows of a query as JSON', async () => {
  await anEvent({ title: 'Zoë’s "night"' })

  expect(runQuery('SELECT "title" FROM "Event"')).toMatchObject({
    status: 0,
    stdout: '{"title":"Zoë’s \\"night\\""}\n1 row\n',
  })
})

it.each([
  ['DELETE FROM "Event"', 'read-only transaction'],
  ['COMMIT; DELETE FROM "Event"', 'multiple commands'],
])('refuses %s, and changes nothing', async (sql, reason) => {
  await anEvent()

  expect(runQuery(sql)).toMatchObject({ status: 1, stderr: expect.stringContaining(reason) })
  expect(await db().event.count()).toBe(1)
})

import { join } from 'node:path'
import { Client } from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { runChildProgram } from '#lib/cli/command/run'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { freePort } from '#tests/support/network/ports'
import { fakePrograms } from '#tests/support/runner/fake-programs'
import { commandEnv } from './command-env.ts'

it('says how to start over after a failed migration, unless the database is not ours', async () => {
  const data = join(fakePrograms({}), 'local')
  const database = await startEmbeddedPostgres(data, { durable: false })
  onTestFinished(() => database.stop())

  // A table that a migration is about to create.
  const client = new Client({ connectionString: database.url })
  await client.connect()
  await client.query('CREATE TABLE "Event" (id text)')
  await client.end()

  const PORT = String(await freePort())
  const dev = (DATABASE_URL: string) =>
    runChildProgram(process.execPath, ['lib/cli/dev.ts'], {
      env: { ...commandEnv, QUORUM_DATA: data, PORT, DATABASE_URL },
    })

  const own = await dev('')
  expect(own).toEqual({ code: 1, output: expect.stringContaining('"Event" already exists') })
  expect(own.output).toContain(`To start over with the sample, delete ${data},`)

  const other = await dev(database.url)
  expect(other).toEqual({ code: 1, output: expect.stringContaining('"Event" already exists') })
  expect(other.output).not.toContain('start over')
})

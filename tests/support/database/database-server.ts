import { createHash } from 'node:crypto'
import { resolve } from 'node:path'
import { Client } from 'pg'
import type { TestProject } from 'vitest/node'
import { type EmbeddedDatabase, startEmbeddedPostgres } from '#lib/db/embedded/start'
import { migrate } from '#lib/db/migrate/migrate'
import { readMigrations } from '#lib/db/migrate/read-migration-files'
import { workersHere } from '#tests/support/runner/workers'
import { isProcessAlive } from '../../../lib/programs/processes.mjs'

declare module 'vitest' {
  interface ProvidedContext {
    /** The server of this run, the migrated template database, and the name prefix of the run's copies. */
    database: { serverUrl: string; template: string; prefix: string }
  }
}

/** Starts one PostgreSQL for the run, without fsync, with a migrated template for the workers to copy. */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const maxConnections = workersHere().databaseConnections
  // A run joins the server that is running in its folder, so each limit has a folder.
  const server = await startEmbeddedPostgres(resolve(`.data/test-${maxConnections}`), {
    durable: false,
    maxConnections,
  })
  const prefix = `quorum_test_${process.pid}_`
  project.provide('database', { serverUrl: server.url, template: await makeTemplate(server), prefix })
  return async () => {
    await withClient(server.url, (client) => dropDatabases(client, (name) => name.startsWith(prefix)))
    await server.stop()
  }
}

/** Creates the template for the current migrations. A lock lets two runs in one clone share it. */
async function makeTemplate(server: EmbeddedDatabase): Promise<string> {
  const { migrationDirectories } = await readMigrations()
  const hash = createHash('sha256').update(JSON.stringify(migrationDirectories)).digest('hex').slice(0, 12)
  const template = `quorum_template_${hash}`
  await withClient(server.url, async (client) => {
    await client.query('SELECT pg_advisory_lock(4217)')
    // An operator's server can be in any time zone, so the tests run in one that is far from UTC.
    await client.query("ALTER ROLE ALL SET timezone = 'America/Los_Angeles'")
    await dropDatabases(
      client,
      (name) => isLeftover(name) || (name.startsWith('quorum_template_') && name !== template),
    )
    if ((await databases(client)).includes(template)) return
    const draft = `quorum_test_${process.pid}_template`
    await client.query(`CREATE DATABASE ${draft}`)
    await migrate(withDatabase(server.url, draft))
    await client.query(`ALTER DATABASE ${draft} RENAME TO ${template}`)
  })
  return template
}

async function dropDatabases(client: Client, which: (name: string) => boolean): Promise<void> {
  for (const name of (await databases(client)).filter(which)) await client.query(`DROP DATABASE ${name} WITH (FORCE)`)
}

/** Whether this database belongs to a run whose process has exited. */
function isLeftover(name: string): boolean {
  const pid = Number(/^quorum_test_(\d+)_/.exec(name)?.[1])
  if (!pid || pid === process.pid) return Boolean(pid)
  return !isProcessAlive(pid)
}

async function databases(client: Client): Promise<string[]> {
  const { rows } = await client.query<{ datname: string }>('SELECT datname FROM pg_database')
  return rows.map((row) => row.datname)
}

async function withClient(url: string, work: (client: Client) => Promise<void>): Promise<void> {
  const client = new Client({ connectionString: url })
  await client.connect()
  try {
    await work(client)
  } finally {
    await client.end()
  }
}

function withDatabase(url: string, name: string): string {
  return Object.assign(new URL(url), { pathname: `/${name}` }).href
}

import { Client } from 'pg'
import { afterAll, beforeEach, inject } from 'vitest'
import type { Hub } from '#domains/board/live/hub'
import { connectionPoolsByName } from '#lib/db/client'
import { readEnv, setEnv } from '#lib/env'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { defaultLanguage, setSiteLanguage } from '#lib/language'
import type { listener } from '#lib/realtime/postgres-listener'
import { singleton } from '#lib/singleton'
import { emptyTables } from '#tests/support/database/rows'
import { keepBetweenFiles } from '#tests/support/runner/left-running'

// Setup of each integration test file: gives the worker its own database, emptied before each test. The files of a worker
// share its modules, and the connections of the site's code.

const { serverUrl, template, prefix } = inject('database')
const name = `${prefix}${process.env.VITEST_POOL_ID}`
export const databaseUrl: string = Object.assign(new URL(serverUrl), { pathname: `/${name}` }).href

/** The connection that resets the database. Kept between files, because a new one costs more than the reset. */
const kept = singleton<Client>('test-reset-connection')

if (!kept.value) await makeDatabase()
process.env.DATABASE_URL = databaseUrl
const read = readEnv(process.env, { secret: 'a-site-key-for-tests-that-is-long', instance: 'test0000', databaseUrl })
if (!read.ok) throw new Error(read.problems.join('\n'))
setEnv(read.env)

beforeEach(() => resetDatabase())
afterAll(closeBoards)
afterAll(closeRateLimiters)
keepBetweenFiles('connections', unrefIdleConnections)

/** Empties the worker's database or another one, and forgets what the site remembers of it. */
export async function resetDatabase(url = databaseUrl): Promise<void> {
  if (url === databaseUrl) await (await resetter()).query(emptyTables)
  else await query(url, emptyTables)

  setSiteLanguage(defaultLanguage)
  singleton('last-write-check').value = undefined
}

/** Closes what streams have opened. The next file opens its own, as a new process would. */
async function closeBoards(): Promise<void> {
  const hub = singleton<Hub>('hub')
  const postgresListener = singleton<ReturnType<typeof listener>>('postgres-listener')

  hub.value?.close()
  await postgresListener.value?.stop()

  hub.value = undefined
  postgresListener.value = undefined
}

/** What pg has, but doesn't declare. A pool refs a connection again when it hands it out. */
type Unref = { unref(): void }
type WithIdle = { _idle: { client: Unref; timeoutId?: Unref }[] }

/** A connection that is still in use stays referenced, and fails the file. */
function unrefIdleConnections(): void {
  const idle = [...connectionPoolsByName().values()].flatMap((pool) => (pool as unknown as WithIdle)._idle)
  for (const { client, timeoutId } of idle) {
    client.unref()
    timeoutId?.unref()
  }

  const resetConnection = kept.value as Unref | undefined
  resetConnection?.unref()
}

async function resetter(): Promise<Client> {
  if (kept.value) return kept.value
  const client = new Client({ connectionString: databaseUrl })
  client.on('error', () => {
    kept.value = undefined
  })
  await client.connect()
  kept.value = client
  return client
}

async function makeDatabase(): Promise<void> {
  try {
    await query(serverUrl, `CREATE DATABASE ${name} TEMPLATE ${template}`)
  } catch (error) {
    const madeBefore = (error as { code?: string }).code === '42P04'
    if (!madeBefore) throw error
  }
}

async function query(url: string, text: string): Promise<void> {
  const client = new Client({ connectionString: url })
  await client.connect()
  try {
    await client.query(text)
  } finally {
    await client.end()
  }
}

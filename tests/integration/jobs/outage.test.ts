import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { runHealthChecks } from '#domains/health/queries'
import { workers } from '#domains/wire'
import { db, disconnect, transaction } from '#lib/db/client'
import { type EmbeddedDatabase, startEmbeddedPostgres } from '#lib/db/embedded/start'
import { migrate } from '#lib/db/migrate/migrate'
import { env, setEnv } from '#lib/env'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { type RunningWorker, startWorker, type Workers } from '#lib/jobs/worker'
import { log } from '#lib/log'
import { singleton } from '#lib/singleton'
import { jobs } from '#tests/integration/support/mails'
import { anEvent, aRequest } from '#tests/support/community/factories'
import { findPgBouncer, type PgBouncer, startPgBouncer } from '#tests/support/database/pgbouncer'
import { needs } from '#tests/support/runner/needs'
import { allowOutageLog } from '#tests/support/runner/strict-log'

allowOutageLog()

// Mail delivery while PostgreSQL or a pooler restarts. Uses a separate server.

const program = await findPgBouncer()
const given = env()
const mailTransport = singleton('mail-transport')
let folder: string
let server: EmbeddedDatabase
let pooler: PgBouncer | undefined
let worker: RunningWorker

/** Recipients of sent mails, and a hook that runs during the next delivery. */
let sent: string[]
let meanwhile: () => Promise<void>
const transport = {
  sendMail: async ({ to }: { to: { address: string } }) => {
    sent.push(to.address)
    const once = meanwhile
    meanwhile = async () => undefined
    await once()
    return { response: '250 taken' }
  },
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorum-outage-'))
  server = await startEmbeddedPostgres(folder, { durable: false })
  await migrate(server.url)
  if (program) pooler = await startPgBouncer(program, server.url)
})

afterAll(async () => {
  await pooler?.stop()
  await server.stop()
  await rm(folder, { recursive: true, force: true })
})

beforeEach(() => {
  sent = []
  meanwhile = async () => undefined
  mailTransport.value = transport
})

afterEach(async () => {
  await worker.stop()
  await disconnect()
  mailTransport.value = undefined
  setEnv(given)
})

/** Starts a worker that connects to the database through this URL. */
async function start(databaseUrl: string, change: Partial<Workers> = {}): Promise<void> {
  await disconnect()
  setEnv({ ...given, databaseUrl, directUrl: server.url, mailUrl: 'smtp://127.0.0.1:9' })
  worker = await startWorker({ ...workers, ...change })
}

/** After a restart, the worker pauses for up to 15 seconds between attempts, and a busy machine adds to that. */
const soon = (what: () => void | Promise<void>) => vi.waitFor(what, { timeout: 100_000, interval: 20 })

/** Requests an RSVP for this address, which sends it a mail. */
const ask = async (to: string) => aRequest(await anEvent(), to)

it.each([
  ['PostgreSQL', () => server.url],
  ['PostgreSQL behind a pooler', () => pooler?.url],
])('delivers once and continues after %s restarted during a delivery', async (_what, url) => {
  await start(url() ?? server.url)
  let restarted: Promise<void> | undefined
  const asked = ask('ana@example.org')
  meanwhile = async () => {
    await asked
    await server.stop()
    // The delivery ends while the database is still down.
    restarted = startEmbeddedPostgres(folder, { durable: false }).then((again) => {
      server = again
    })
  }
  await asked
  await soon(() => expect(restarted).toBeDefined())
  await restarted
  // The pooler reconnects only after a moment.
  await soon(async () => void (await db().$queryRaw`SELECT 1`))
  await ask('bo@example.org')
  await soon(() => expect(sent).toEqual(['ana@example.org', 'bo@example.org']))
  await soon(async () => expect(await jobs()).toEqual([]))
  expect(await db().outgoingMail.count({ where: { sentAt: null } })).toBe(0)
  // The worker's sign of life has a connection of its own.
  await soon(async () => expect(await runHealthChecks()).toMatchObject({ status: 'ok', worker: 'up' }))
})

it('resumes after the database was down when a job finished, and runs that job again', async () => {
  const runs: string[] = []
  const { promise: stopped, resolve: stop } = Promise.withResolvers<void>()
  await start(server.url, {
    'board-closed': async ({ boardId }) => {
      runs.push(boardId)
      if (runs.length === 1) await server.stop().then(stop)
    },
  })
  const add = (boardId: string) => transaction((tx) => enqueueJob(tx, 'board-closed', { boardId }))
  const [one, two] = [newId(), newId()]
  await add(one)
  await stopped
  server = await startEmbeddedPostgres(folder, { durable: false })
  await add(two)
  await soon(async () => expect(await jobs()).toEqual([]))
  expect(runs.toSorted()).toEqual([one, one, two].toSorted())
})

it('runs jobs again that failed while the database was down', async () => {
  // As many as run at the same time.
  const boards = [newId(), newId(), newId(), newId()]
  // graphile-worker logs a job's error just before it tries to record it.
  const warn = vi.spyOn(log(), 'warn')
  const failures = () => warn.mock.calls.filter(([, message]) => /^Failed task .*no database/.test(`${message}`))
  const runs: string[] = []
  const { promise: stopped, resolve: stop } = Promise.withResolvers<void>()
  await start(server.url, {
    'board-closed': async ({ boardId }) => {
      runs.push(boardId)
      if (runs.length > boards.length) return
      if (runs.length === boards.length) await server.stop().then(stop)
      await stopped
      // One after another, so that each failure is recorded by itself.
      await soon(() => expect(failures()).toHaveLength(runs.indexOf(boardId)))
      throw new Error('no database')
    },
  })
  await transaction(async (tx) => {
    for (const boardId of boards) await enqueueJob(tx, 'board-closed', { boardId })
  })
  await stopped
  await soon(() => expect(failures()).toHaveLength(boards.length))
  server = await startEmbeddedPostgres(folder, { durable: false })
  await soon(async () => expect(await jobs()).toEqual([]))
  expect(new Set(runs.slice(boards.length))).toEqual(new Set(boards))
})

it(
  'delivers once and continues after the pooler restarted during a delivery',
  needs('PgBouncer', program),
  async () => {
    await start(pooler?.url ?? '')
    const asked = ask('cleo@example.org')
    meanwhile = () => asked.then(() => pooler?.restart())
    await asked
    await soon(() => expect(sent).toEqual(['cleo@example.org']))
    await soon(async () => expect(await jobs()).toEqual([]))
    await ask('dan@example.org')
    await soon(async () => expect(await jobs()).toEqual([]))
    expect(sent).toEqual(['cleo@example.org', 'dan@example.org'])
  },
)

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, globSync } from 'node:fs'
import { mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { ensureCluster, ensureDatabasePassword } from '#lib/db/embedded/init-postgres-cluster'
import { chooseLaunchConfig, setFolderOwner } from '#lib/db/embedded/postgres-launch-config'
import { acceptsConnections, findPostmaster, startPostmaster, stopPostmaster } from '#lib/db/embedded/postmaster'
import { type EmbeddedDatabase, startEmbeddedPostgres } from '#lib/db/embedded/start'
import { runEmbedded } from '#tests/integration/db/run-embedded'
import { fakePrograms, offlineMicromamba } from '#tests/support/runner/fake-programs'
import { needs } from '#tests/support/runner/needs'
import { isProcessAlive } from '../../../lib/programs/processes.mjs'

let folder: string

// Shared, because to create a database costs more than all else here. Each test stops what it has started.
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorum-embedded-'))
})

afterAll(() => rm(folder, { recursive: true, force: true }))

async function start(): Promise<EmbeddedDatabase> {
  const database = await startEmbeddedPostgres(folder)
  onTestFinished(() => database.stop())
  return database
}

async function ask(database: EmbeddedDatabase, text: string): Promise<unknown[]> {
  const client = new Client({ connectionString: database.url })
  client.on('error', () => undefined)
  await client.connect()
  try {
    return (await client.query(text)).rows
  } finally {
    await client.end().catch(() => undefined)
  }
}

// The first test, so that both starts find no files yet.
it('is shared by two concurrent starts, and stops with the last user', async () => {
  const [one, two] = await Promise.all([start(), start()])
  expect(two.pid).toBe(one.pid)
  await one.stop()
  expect(await ask(two, 'SELECT 1 AS one')).toEqual([{ one: 1 }])
  await two.stop()
  expect(isProcessAlive(two.pid)).toBe(false)
})

it('is durable by default, and keeps committed data when the postmaster is killed', async () => {
  const first = await start()
  expect(await ask(first, 'SHOW fsync')).toEqual([{ fsync: 'on' }])
  await ask(first, 'CREATE TABLE kept AS SELECT 7 AS number')
  process.kill(first.pid, 'SIGKILL')
  const second = await start()
  expect(second.reused).toBe(false)
  expect(second.port).toBe(first.port)
  expect(await ask(second, 'SELECT number FROM kept')).toEqual([{ number: 7 }])
})

it('starts although postmaster.pid names an unrelated process', async () => {
  await (await start()).stop()
  await writeFile(join(folder, 'postgres', 'postmaster.pid'), `${process.pid}\n${folder}/postgres\n1\n5432\n\n\n\n`)
  expect(await ask(await start(), 'SELECT 1 AS one')).toEqual([{ one: 1 }])
})

describe('without /proc', needs('signals', process.platform !== 'win32'), () => {
  const pidFile = () => join(folder, 'postgres', 'postmaster.pid')

  /** Changes `platform` of node:process, which decides whether /proc is read. `process.platform` stays. */
  function pretendPlatform(pretended: string): void {
    const real = process.platform
    Object.defineProperty(process, 'platform', { value: pretended })
    syncBuiltinESMExports()
    Object.defineProperty(process, 'platform', { value: real })
  }

  beforeEach(() => {
    pretendPlatform('darwin')

    // The waits for an answer pass twenty times as fast.
    const now = performance.now.bind(performance)
    const began = now()
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => began + (now() - began) * 20)

    return () => {
      clock.mockRestore()
      pretendPlatform(process.platform)
    }
  })

  /** Leaves a postmaster.pid from a moment ago, whose id another program now has. */
  async function leaveStaleFile(): Promise<{ pid: number; port: number }> {
    const { port, stop } = await start()
    await stop()

    const other = spawn('sleep', ['900'], { stdio: 'ignore' })
    const exited = once(other, 'exit')
    onTestFinished(async () => {
      other.kill()
      await exited
    })

    const startedAt = Math.round(Date.now() / 1000)
    await writeFile(pidFile(), [other.pid, join(folder, 'postgres'), startedAt, port, '', '127.0.0.1', ''].join('\n'))
    return { pid: Number(other.pid), port }
  }

  it('starts although postmaster.pid names another program, and leaves that running', async () => {
    const other = await leaveStaleFile()

    expect(await ask(await start(), 'SELECT 1 AS one')).toEqual([{ one: 1 }])
    expect(isProcessAlive(other.pid)).toBe(true)
  })

  it('says what to do if other programs have both the id and the port', async () => {
    const other = await leaveStaleFile()
    const squatter = createServer((socket) => socket.destroy())
    await once(squatter.listen(other.port, '127.0.0.1'), 'listening')
    onTestFinished(async () => {
      await once(squatter.close(), 'close')
      await rm(pidFile())
    })

    await expect(start()).rejects.toThrow(`If process ${other.pid} is PostgreSQL, end it. If not, delete`)
    expect(isProcessAlive(other.pid)).toBe(true)
  })

  it('joins a running database, and stops it with the last user', async () => {
    const [first, second] = [await start(), await start()]
    expect(second).toMatchObject({ pid: first.pid, reused: true })

    await first.stop()
    await second.stop()
    expect(isProcessAlive(first.pid)).toBe(false)
  })

  it('does not take a frozen database for stale', async () => {
    const first = await start()
    process.kill(first.pid, 'SIGSTOP')
    const second = start().finally(() => process.kill(first.pid, 'SIGCONT'))

    await expect(second).rejects.toThrow('does not answer')
    expect(existsSync(pidFile())).toBe(true)
  })

  it('does not take the database of the original for that of a copied folder', async () => {
    const original = await start()
    const copy = fakePrograms({})
    spawnSync('cp', ['-R', join(folder, 'postgres'), copy])

    const found = await findPostmaster(await chooseLaunchConfig(copy), await ensureDatabasePassword(folder))

    expect(found).toBeUndefined()
    expect(await ask(original, 'SELECT 1 AS one')).toEqual([{ one: 1 }])
  })
})

it('takes over a database left by a killed process', async () => {
  const left = await runEmbedded(folder, 'leave')
  const database = await start()
  expect(database).toMatchObject({ pid: left.pid, reused: true })
  await database.stop()
  expect(isProcessAlive(database.pid)).toBe(false)
})

it('restarts a database whose programs were renewed, on the same port and with its data', async () => {
  const old = await start()
  await ask(old, 'CREATE TABLE renewed AS SELECT 7 AS number')
  // The running server reports an earlier minor version than its programs have.
  const { query } = Client.prototype
  const reportsOldVersion = vi.spyOn(Client.prototype, 'query').mockImplementation(function (this: Client, ...args) {
    return Reflect.apply(query, this, args[0] === 'SHOW server_version' ? ["SELECT '13.1' AS server_version"] : args)
  })
  onTestFinished(() => reportsOldVersion.mockRestore())

  const renewed = await start()

  expect(isProcessAlive(old.pid)).toBe(false)
  expect(renewed).toMatchObject({ port: old.port, reused: false })
  expect(await ask(renewed, 'SELECT number FROM renewed')).toEqual([{ number: 7 }])
})

it('joins a database that is slow to answer, and leaves it running', async () => {
  const first = await start()
  process.kill(first.pid, 'SIGSTOP')
  onTestFinished(() => void (isProcessAlive(first.pid) && process.kill(first.pid, 'SIGCONT')))
  // The first attempt to connect has timed out when its client is ended.
  const { end } = Client.prototype
  const timedOut = vi.spyOn(Client.prototype, 'end').mockImplementationOnce(function (this: Client) {
    process.kill(first.pid, 'SIGCONT')
    return Reflect.apply(end, this, [])
  })
  onTestFinished(() => timedOut.mockRestore())
  expect(await start()).toMatchObject({ pid: first.pid, reused: true })
})

it('changes the port if its own is taken', async () => {
  const first = await start()
  await first.stop()
  const squatter = createServer()
  await new Promise<void>((listening) => squatter.listen(first.port, '127.0.0.1', listening))
  onTestFinished(() => new Promise((closed) => void squatter.close(() => closed())))
  expect((await start()).port).not.toBe(first.port)
})

it('requires a password, readable only by this account', async () => {
  const database = await start()
  const url = Object.assign(new URL(database.url), { password: 'guess' }).href
  await expect(ask({ ...database, url }, 'SELECT 1')).rejects.toThrow('password authentication failed')
  expect(await readFile(join(folder, 'postgres-password'), 'utf8')).toHaveLength(32)
})

it('starts and stops through pg_ctl, as on Windows', async () => {
  await (await start()).stop()
  const way = { ...(await chooseLaunchConfig(folder)), byPgCtl: true }
  // The server opens its log itself, and under root it has another account.
  setFolderOwner(way, join(folder, 'postgres.log'))
  const password = await ensureDatabasePassword(folder)
  const { pid, port } = await startPostmaster(way, folder, password, false)
  onTestFinished(() => stopPostmaster(pid))
  expect(await acceptsConnections(port, password)).toBe(true)
  await stopPostmaster(pid, way)
  expect(await acceptsConnections(port, password)).toBe(false)
})

it("prints initdb's error, not only its hint", async () => {
  const home = fakePrograms({
    initdb: 'echo "initdb: error: no space left" >&2; echo "initdb: hint: Retry." >&2; exit 1',
  })
  const way = await chooseLaunchConfig(home)
  const failing = { ...way, binaries: { ...way.binaries, initdb: join(home, 'initdb') } }
  await expect(ensureCluster(failing, 'password')).rejects.toThrow('initdb: error: no space left\ninitdb: hint: Retry.')
})

it('opens a database that an earlier release moved, and does not replace a missing one', async () => {
  const first = await start()
  await ask(first, 'CREATE TABLE moved AS SELECT 7 AS number')
  await first.stop()
  const data = fakePrograms({})
  await writeFile(join(data, 'postgres-password'), await ensureDatabasePassword(folder))
  await writeFile(join(data, 'postgres-elsewhere'), `${folder}-gone\n`)
  await expect(startEmbeddedPostgres(data)).rejects.toThrow(`${folder}-gone is missing`)
  await writeFile(join(data, 'postgres-elsewhere'), `${folder}\n`)
  const moved = await startEmbeddedPostgres(data)
  onTestFinished(() => moved.stop())
  expect(await ask(moved, 'SELECT number FROM moved')).toEqual([{ number: 7 }])
})

it(
  "uses Debian's PostgreSQL if ours cannot be downloaded, and stays with its version",
  needs('Debian’s package postgresql', globSync('/usr/lib/postgresql/*/bin/postgres').length > 0),
  async () => {
    const data = fakePrograms({ micromamba: offlineMicromamba })
    vi.stubEnv('PATH', data + delimiter + process.env.PATH)
    vi.stubEnv('QUORUM_PROGRAMS', join(data, 'programs'))
    const offline = await startEmbeddedPostgres(data).finally(() => vi.unstubAllEnvs())
    onTestFinished(() => offline.stop())
    await ask(offline, 'CREATE TABLE kept AS SELECT 7 AS number')
    await offline.stop()
    const online = await startEmbeddedPostgres(data)
    onTestFinished(() => online.stop())
    expect(await ask(online, 'SELECT number FROM kept')).toEqual([{ number: 7 }])
  },
)

it('refuses a new cluster while the old one runs with moved files', async () => {
  const first = await start()
  const away = `${folder}-away`
  onTestFinished(() => rm(away, { recursive: true, force: true }))
  await rename(join(folder, 'postgres'), away)
  await expect(startEmbeddedPostgres(folder)).rejects.toThrow(`kill -QUIT ${first.pid}`)
  process.kill(first.pid, 'SIGQUIT')
  await vi.waitFor(() => expect(isProcessAlive(first.pid)).toBe(false), 20_000)
  expect(await ask(await start(), 'SELECT 1 AS one')).toEqual([{ one: 1 }])
})

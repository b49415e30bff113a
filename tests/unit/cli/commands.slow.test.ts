import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { compileCacheFolder } from '#tests/support/compile-cache'
import { freePort } from '#tests/support/network/ports'

// @not-in-check because it starts each command in a new process.

/** Runs a command with invalid arguments, without the bootstrap, and returns its output. */
function call(
  command: string,
  args: string[] = [],
  env: Record<string, string> = {},
): { code: number; message: string } {
  const run = spawnSync(process.execPath, [`lib/cli/${command}`, ...args], {
    encoding: 'utf8',
    env: { NODE_ENV: 'test', PATH: process.env.PATH, NODE_COMPILE_CACHE: compileCacheFolder, ...env },
    timeout: 20_000,
  })
  return { code: run.status ?? -1, message: run.stderr.trim() }
}

it.each([
  ['organizer.ts', [], 'Name the address'],
  ['organizer.ts', ['nobody'], 'Name the address'],
  ['seed.ts', ['--wrong'], 'Two ways to call it'],
  ['seed.ts', ['--empty', ' '], 'Two ways to call it'],
  ['export.ts', [], 'Name one folder'],
  ['restore.ts', [], 'Name the backup'],
  ['restore.ts', ['one.gz', 'two.gz'], 'Name the backup'],
  ['db-diff.ts', ['Two Words'], 'Give the migration a name'],
  ['bootstrap.mjs', ['launch'], 'There is no command "launch"'],
])('%s %j is refused in one line', (command, args, message) => {
  const { code, message: said } = call(command, args)
  expect(code).toBe(1)
  expect(said.split('\n')).toHaveLength(1)
  expect(said).toContain(message)
})

it.each([
  ['backup.ts', []],
  ['organizer.ts', ['olga@example.org']],
  ['db.ts', []],
])('%s refuses to create an empty database, and says how to name a site', (command, args) => {
  const data = join(tmpdir(), `quorum-nowhere-${process.pid}`)
  const { code, message } = call(command, args, { QUORUM_DATA: data })
  expect([code, message]).toEqual([1, expect.stringMatching(/There is no site in .*quorum-nowhere.*--env-file/)])
  expect(existsSync(data)).toBe(false)
})

it('lists all problems of the environment, without a stack trace', () => {
  const { code, message } = call('start.ts', [], { PORT: 'many', SITE_URL: 'https://meet.example.org' })
  expect(code).toBe(1)
  expect(message).toMatch(/PORT must be a number/)
  for (const name of ['NEXTAUTH_SECRET', 'MAIL_URL', 'MAIL_FROM', 'ORGANIZER_EMAIL'])
    expect(message).toContain(`${name} is missing: `)
  expect(message).not.toMatch(/\n +at /)
})

it('names a database that cannot be reached, without its password', () => {
  const { code, message } = call('start.ts', [], { DATABASE_URL: 'postgresql://me:hush@127.0.0.1:1/club' })
  expect(code).toBe(1)
  expect(message).toMatch(/^The database of DATABASE_URL \(127\.0\.0\.1:1\/club\) cannot be reached: .*$/)
  expect(message).not.toContain('hush')
})

it('reports that a port is in use', async () => {
  const squatter = createServer()
  await new Promise<void>((listening) => squatter.listen(0, '127.0.0.1', listening))
  onTestFinished(() => new Promise((closed) => void squatter.close(() => closed())))
  const { port } = squatter.address() as { port: number }
  const { code, message } = call('start.ts', [], { PORT: String(port) })
  expect(code).toBe(1)
  expect(message).toMatch(new RegExp(`^Port ${port} of 127\\.0\\.0\\.1 cannot be had.*$`))
})

it('refuses an option of npm test before it installs or announces anything', () => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['lib/cli/bootstrap.mjs', 'test', '--watch'], {
    encoding: 'utf8',
    timeout: 20_000,
  })
  expect([status, stdout, stderr.trim()]).toEqual([1, '', 'test has no option --watch. It has --date and --in-order.'])
})

it('runs only the file that npm test is given', () => {
  const file = 'tests/unit/lru.test.ts'
  const { status, stdout } = spawnSync(process.execPath, ['lib/cli/bootstrap.mjs', 'test', file], {
    encoding: 'utf8',
    timeout: 100_000,
  })
  expect(status).toBe(0)
  const steps = stdout.match(/(?<=^ *[\d.]+ s {2}).*/gm)
  expect(steps).toEqual([expect.stringMatching(/^tests\/unit\/lru\.test\.ts: \d+ passed, 0 failed$/)])
})

it('tells next dev to use npm run dev', async () => {
  const args = ['node_modules/next/dist/bin/next', 'dev', '--hostname', '127.0.0.1', '--port', String(await freePort())]
  const env = { NODE_ENV: 'development', NEXT_TELEMETRY_DISABLED: '1' } as const
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', env, timeout: 60_000 })
  expect([status, stderr.trim()]).toEqual([1, 'Quorum has its own server. Run `npm run dev` instead of `next dev`.'])
})

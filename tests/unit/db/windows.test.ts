import childProcess from 'node:child_process'
import { existsSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ensureCluster } from '#lib/db/embedded/init-postgres-cluster'
import type { LaunchConfig } from '#lib/db/embedded/postgres-launch-config'
import { startPostmaster } from '#lib/db/embedded/postmaster'
import { fakePrograms } from '#tests/support/runner/fake-programs'
import { pretendSystem } from '#tests/unit/support/pretend-system'

// How PostgreSQL's programs are called on Windows. The programs are stand-ins.

function launchConfigWith(script: string): LaunchConfig {
  const home = fakePrograms({ program: script })
  const program = join(home, 'program')
  const binaries = { initdb: program, postgres: program, pgCtl: program }

  return { binaries, prefix: [], files: undefined, runAs: undefined, home, byPgCtl: true }
}

const start = (config: LaunchConfig) => startPostmaster(config, config.home, 'password', false)

/** A pg_ctl whose server writes an error to the file after `-l`. */
const failingPgCtl = 'while [ $# -gt 0 ]; do [ "$1" = -l ] && echo "FATAL:  no room" >> "$2"; shift; done; exit 1'

it('creates the database with one locale, which knows all alphabets', async () => {
  pretendSystem({ platform: 'win32' })
  const config = launchConfigWith('printf "%s\\n" "$@" > "$0.args"; exit 1')

  await expect(ensureCluster(config, 'password')).rejects.toThrow('initdb ended with code 1')

  const args = readFileSync(`${config.binaries.initdb}.args`, 'utf8')
  expect(args.match(/^--(?:locale|lc-).*/gm)).toEqual(['--locale=en-US'])
})

it('gives pg_ctl a hidden console, and reports the error in the server’s log', async () => {
  const spawn = vi.spyOn(childProcess, 'spawn')
  syncBuiltinESMExports()
  onTestFinished(() => {
    spawn.mockRestore()
    syncBuiltinESMExports()
  })

  await expect(start(launchConfigWith(failingPgCtl))).rejects.toThrow('PostgreSQL did not start: no room')

  const hidden = { detached: false, windowsHide: true, stdio: ['ignore', 'ignore', 'ignore'] }
  expect(spawn.mock.calls.map(([, , options]) => options)).toMatchObject([hidden])
})

it('leaves it to the server to create its log, and names the exit code of a pg_ctl that fails before', async () => {
  const config = launchConfigWith('exit 7')

  await expect(start(config)).rejects.toThrow('PostgreSQL did not start: it ended with code 7')
  expect(existsSync(join(config.home, 'postgres.log'))).toBe(false)
})

it('empties a long log first', async () => {
  const config = launchConfigWith(failingPgCtl)
  const log = join(config.home, 'postgres.log')
  writeFileSync(log, '')
  truncateSync(log, 6_000_000)

  await expect(start(config)).rejects.toThrow('PostgreSQL did not start: no room')
  expect(statSync(log).size).toBeLessThan(100)
})

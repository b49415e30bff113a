import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { fakePrograms, offlineMicromamba } from '#tests/support/runner/fake-programs'
import { optionsToPretend } from '#tests/unit/support/pretend-system'

// What a start says on Windows. The clone has only the bootstrap: npm, micromamba and the site are stand-ins.

type Start = { npm?: string; site?: string; env?: Record<string, string>; platform?: NodeJS.Platform; entry?: string }

const endsWithWsl = /\nQuorum is untested on Windows\..*wsl --install.*\n$/

function makeClone(name = 'quorum'): string {
  const clone = join(fakePrograms({}), name)
  const entries = ['lib/cli/bootstrap.mjs', 'lib/cli/bootstrap-installed.mjs']
  for (const path of [...entries, 'lib/cli/bootstrap', 'lib/programs', 'lib/env-rules.mjs'])
    cpSync(path, join(clone, path), { recursive: true })

  writeFileSync(join(clone, 'package.json'), '{}')
  writeFileSync(join(clone, 'package-lock.json'), '{ "packages": {} }')
  return clone
}

function markAsInstalled(clone: string): void {
  mkdirSync(join(clone, 'node_modules'))
  writeFileSync(join(clone, 'node_modules/.package-lock.json'), '{ "packages": {} }')
}

function start(clone: string, { npm, site = '', env, platform = 'win32', entry }: Start = {}) {
  if (npm === undefined) markAsInstalled(clone)
  else writeFileSync(join(clone, 'npm-cli.js'), npm)
  for (const script of ['start.ts', 'run-packed.js']) writeFileSync(join(clone, 'lib/cli', script), site)

  const PATH = fakePrograms({ micromamba: offlineMicromamba })
  const args = [...optionsToPretend({ platform }), entry ?? 'lib/cli/bootstrap.mjs', 'start']
  const { status, stderr } = spawnSync(process.execPath, args, {
    cwd: clone,
    encoding: 'utf8',
    env: { NODE_ENV: 'test', PATH, npm_execpath: join(clone, 'npm-cli.js'), ...env },
  })
  return { status, stderr }
}

const failingSite = 'console.error("No database."); process.exit(1)'

it.each<[string, Start, string]>([
  ['a wrong setting', { env: { PORT: 'many' } }, 'PORT must be a number'],
  ['a failed installation', { npm: 'process.exit(1)' }, 'could not be installed'],
  ['an unexpected error in the bootstrap', { npm: '' }, 'ENOENT'],
  ['a failure of the site', { site: failingSite }, 'No database.'],
  ['a failure of the package', { site: failingSite, entry: 'lib/cli/bootstrap-installed.mjs' }, 'No database.'],
])('ends with how to use WSL after %s', (_, options, reason) => {
  const { status, stderr } = start(makeClone(), options)

  expect(status).toBe(1)
  expect(stderr).toContain(reason)
  expect(stderr).toMatch(endsWithWsl)
})

it.each<[string, Start]>([
  ['Ctrl-C on a running site', { site: 'process.exit(0)' }],
  ['Ctrl-C during the build', { site: 'process.exit(130)' }],
  ['a failure on another system', { site: 'process.exit(1)', platform: 'darwin' }],
])('says nothing of WSL after %s', (_, options) => {
  expect(start(makeClone(), options).stderr).toBe('')
})

// Other systems cut an exit code to one byte, so this reports it as Windows would.
it.each([0xc000013a, -1073741510])('says nothing of WSL after Windows’ own code for Ctrl-C, %i', (code) => {
  const script = `import { adviseWslOnFailure } from './lib/cli/bootstrap/windows.mjs'
    adviseWslOnFailure('start')
    process.emit('exit', ${code})`
  const args = [...optionsToPretend({ platform: 'win32' }), '--input-type=module', '--eval', script]

  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' })
})

it('names QUORUM_PROGRAMS if only that path has an accent', () => {
  const { stderr } = start(makeClone(), { env: { QUORUM_PROGRAMS: join(fakePrograms({}), 'José') } })

  expect(stderr).toMatch(/José.*Set QUORUM_PROGRAMS to/s)
})

it('asks to move a clone with an accent in its path, before it installs anything', () => {
  const clone = makeClone('José')

  const { status, stderr } = start(clone, { npm: 'process.exit(1)' })

  expect(status).toBe(1)
  expect(stderr).toMatch(/José.*Move /s)
  expect(stderr).toMatch(endsWithWsl)
  expect(existsSync(join(clone, '.data'))).toBe(false)
})

it('accepts an accent if the site has a database already', () => {
  expect(start(makeClone('José'), { env: { DATABASE_URL: 'postgresql://127.0.0.1:1/club' } }).status).toBe(0)

  const clone = makeClone('José')
  mkdirSync(join(clone, '.data/local/postgres'), { recursive: true })
  expect(start(clone).status).toBe(0)
})

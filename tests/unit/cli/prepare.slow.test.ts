import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { expect, it } from 'vitest'
import { fakePrograms } from '#tests/support/runner/fake-programs'

// @not-in-check because it starts several programs.

type Clone = { fails?: boolean; hasPackages?: boolean }

/** Runs the `prepare` script in a clone whose bootstrap only prints its command. `npm` has the variables that npm sets. */
function prepare(npm: Record<string, string>, { fails = false, hasPackages = true }: Clone = {}) {
  const folder = fakePrograms({})
  const cli = join(folder, 'lib/cli')
  mkdirSync(cli, { recursive: true })
  if (hasPackages) mkdirSync(join(folder, 'node_modules', 'next'), { recursive: true })
  copyFileSync('lib/cli/bootstrap-pack.mjs', join(cli, 'bootstrap-pack.mjs'))
  const failure = fails ? "console.error('No network.'); process.exit(1)" : ''
  writeFileSync(join(cli, 'bootstrap.mjs'), `console.log(process.argv[2]); ${failure}`)

  const { status, stdout, stderr } = spawnSync(process.execPath, [join(cli, 'bootstrap-pack.mjs')], {
    env: { NODE_ENV: 'test', ...npm },
    encoding: 'utf8',
  })
  return { status, ran: stdout.trim(), stderr }
}

it.each(['ci', 'install'])('prepares the tools after npm %s in a clone, and does not build', (command) => {
  expect(prepare({ npm_command: command })).toEqual({ status: 0, ran: 'prepare', stderr: '' })
})

it('lets the installation succeed if that fails, and says in one line what to run', () => {
  expect(prepare({ npm_command: 'ci' }, { fails: true })).toEqual({
    status: 0,
    ran: 'prepare',
    stderr: expect.stringMatching(/^.*`npm run prepare`.*\n$/),
  })
})

it('does nothing after npm ci --omit=dev', () => {
  expect(prepare({ npm_command: 'ci' }, { hasPackages: false })).toEqual({ status: 0, ran: '', stderr: '' })
})

it.each([
  ['npm run prepare', { npm_command: 'run' }, 'prepare'],
  ['npm run prepare with npm 10', { npm_command: 'run-script' }, 'prepare'],
  ['npm pack', { npm_command: 'pack', npm_package_resolved: '/clone' }, 'pack'],
  ['an install by git URL', { npm_command: 'install', npm_package_resolved: '/clone' }, 'pack'],
])('%s fails with the cause', (_, npm, ran) => {
  expect(prepare(npm, { fails: true, hasPackages: false })).toEqual({ status: 1, ran, stderr: 'No network.\n' })
})

it.each([
  ['without the Prisma client', false, []],
  ['with a Node that does not run TypeScript', true, ['--no-experimental-strip-types']],
])('Vitest and Playwright say in one line what to run %s', (_, hasClient, flags) => {
  const cwd = fakePrograms({})
  if (hasClient) mkdirSync(join(cwd, 'lib/db/generated'), { recursive: true })
  const tools = [
    [resolve('node_modules/vitest/vitest.mjs'), 'list', 'none', '--config', resolve('vitest.config.ts')],
    [resolve('node_modules/@playwright/test/cli.js'), 'test', '--list', '--config', resolve('playwright.config.ts')],
  ]

  for (const args of tools) {
    const { status, stderr } = spawnSync(process.execPath, [...flags, ...args], { cwd, encoding: 'utf8' })
    expect([status, stderr]).toEqual([1, expect.stringMatching(/^.*`npm run prepare`.*\n$/)])
  }
})

it.each(['docs/operating.md', 'docs/package.md'])('%s packs also where npm is set to ignore scripts', (file) => {
  const commands = readFileSync(file, 'utf8').match(/npm pack\b[^`\n]*/g)

  expect(commands).toEqual([expect.stringContaining('--ignore-scripts=false')])
})

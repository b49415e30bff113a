import { execFileSync } from 'node:child_process'
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { pretendSystem } from '#tests/unit/support/pretend-system'
import { accountNameOf, commandLineOf } from '../../../lib/cli/bootstrap/command-line.mjs'

const installed = { home: '/srv/quorum', call: 'npx quorum' }
const me = accountNameOf(process.getuid?.())

afterEach(() => vi.unstubAllEnvs())

it.each([
  [installed, 'restore', { args: 'FILE' }, 'cd /srv/quorum && npx quorum restore FILE'],
  [{ home: '/srv/quorum' }, 'restore', { args: 'FILE' }, 'cd /srv/quorum && npm run restore -- FILE'],
  [{ home: '/srv/quorum' }, 'start', { settings: 'PORT=3001' }, 'cd /srv/quorum && PORT=3001 npm start'],
  [installed, 'doctor', { account: 'site' }, 'cd /srv/quorum && sudo -u site npx quorum doctor'],
  [{ home: '/app', call: 'quorum' }, 'backup', {}, 'quorum backup'],
])('writes a command of %j: %s', (place, command, options, line) => {
  vi.stubEnv('SUDO_USER', '')

  expect(commandLineOf(place, command, options)).toBe(line)
})

it.each([
  ['C:\\quorum', 'PORT=3001', "cd 'C:\\quorum'; $env:PORT=3001; npm start"],
  ["C:\\Ana's $ite", 'QUORUM_DATA=D:/data', "cd 'C:\\Ana''s $ite'; $env:QUORUM_DATA='D:/data'; npm start"],
  ['C:\\quorum', "QUORUM_DATA='D:\\data'", "cd 'C:\\quorum'; $env:QUORUM_DATA='D:\\data'; npm start"],
])('writes for PowerShell on Windows: %s with %s', (home, settings, line) => {
  vi.stubEnv('SUDO_USER', '')
  pretendSystem({ platform: 'win32' })

  expect(commandLineOf({ home }, 'start', { settings })).toBe(line)
})

it('quotes npm’s two dashes on Windows, where PowerShell would drop them', () => {
  pretendSystem({ platform: 'win32' })

  expect(commandLineOf({ home: 'C:/q' }, 'start', { args: '--env-file=a' })).toBe(
    "cd C:/q; npm start '--' --env-file=a",
  )
})

it('repeats the sudo that started this process', () => {
  vi.stubEnv('SUDO_USER', 'someone-else')

  expect(commandLineOf(installed, 'backup')).toContain(me === 'root' ? '&& sudo npx' : `&& sudo -u ${me} npx`)
  expect(commandLineOf(installed, 'setup', { account: 'root' })).toBe('cd /srv/quorum && sudo npx quorum setup')
})

it('leads to a folder with any name', () => {
  vi.stubEnv('SUDO_USER', '')
  const home = realpathSync(mkdtempSync(join(tmpdir(), `Ana's "site" $HOME `)))
  onTestFinished(() => rmSync(home, { recursive: true }))

  const printed = execFileSync('sh', ['-c', commandLineOf({ home, call: 'pwd' }, '-P')], { encoding: 'utf8' })

  expect(printed).toBe(`${home}\n`)
})

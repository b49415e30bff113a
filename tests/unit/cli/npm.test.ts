import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { fakePrograms } from '#tests/support/runner/fake-programs'
import { pretendSystem } from '#tests/unit/support/pretend-system'
import { canInstallWithThisNode, npm } from '../../../lib/cli/bootstrap/npm.mjs'

it.each(['npm-cli.js', 'npx-cli.js'])('runs npm if it was started by %s', async (script) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-npm-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const name of ['npm', 'npx'])
    writeFileSync(join(folder, `${name}-cli.js`), `console.log('${name}', process.argv[2])`)
  vi.stubEnv('npm_execpath', join(folder, script))
  onTestFinished(() => void vi.unstubAllEnvs())

  expect(await npm(process.execPath, folder, ['install'])).toEqual({ code: 0, output: 'npm install\n' })
})

it('installs with our own Node wherever that may be for another processor', () => {
  const programs = fakePrograms({})
  vi.stubEnv('QUORUM_PROGRAMS', programs)
  onTestFinished(() => void vi.unstubAllEnvs())

  pretendSystem({ platform: 'win32', arch: 'arm64' })
  expect(canInstallWithThisNode()).toBe(false)

  pretendSystem({ platform: 'darwin', arch: 'arm64' })
  expect(canInstallWithThisNode()).toBe(true)

  mkdirSync(join(programs, 'nodejs-26.0'))
  writeFileSync(join(programs, 'nodejs-26.0', 'installed'), '')
  expect(canInstallWithThisNode()).toBe(false)
})

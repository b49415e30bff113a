import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { fakePrograms, offlineMicromamba } from '#tests/support/runner/fake-programs'

// @not-in-check because it starts Node many times.

type Machine = { version: string; offline?: boolean }

/** Runs Node as if it had this version. */
function runAs({ version, offline }: Machine, args: string[]) {
  const programs = fakePrograms({})
  if (!offline) {
    mkdirSync(join(programs, 'nodejs-26.0'))
    writeFileSync(join(programs, 'nodejs-26.0', 'installed'), '')
  }
  const disguise = `Object.defineProperty(process.versions, 'node', { value: '${version}' })`
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', `data:text/javascript,${encodeURIComponent(disguise)}`, ...args],
    { env: { NODE_ENV: 'test', PATH: fakePrograms({ micromamba: offlineMicromamba }), QUORUM_PROGRAMS: programs } },
  )
  return { status, said: `${stdout}${stderr}` }
}

const script = `import { ensureNode } from './lib/cli/bootstrap/node.mjs'
  console.log((await ensureNode()) === process.execPath ? 'chose its own' : 'chose ours')`
const choose = (machine: Machine) => runAs(machine, ['--input-type=module', '--eval', script])

it.each([
  [{ version: '22.18.0' }, 'ours'],
  [{ version: '24.16.0' }, 'ours'],
  [{ version: '25.9.0' }, 'ours'],
  [{ version: '26.0.0' }, 'its own'],
  [{ version: '27.1.0' }, 'its own'],
])('on a machine with Node %j, chooses %s', (machine, chosen) => {
  expect(choose(machine)).toEqual({ status: 0, said: `chose ${chosen}\n` })
})

it('says which Node to install if the download fails', () => {
  expect(choose({ version: '24.16.0', offline: true })).toEqual({
    status: 1,
    said: expect.stringContaining('install Node 26.0 or newer (this machine has 24.16.0)'),
  })
})

it('starts over on our Node if an older supervisor has started the site on its own', () => {
  const start = `import { switchToSupportedNode } from './lib/cli/serve/renew-programs.ts'
    process.execve = (node) => console.log(node)
    await switchToSupportedNode()`
  const said = (version: string) => runAs({ version }, ['--input-type=module', '--eval', start]).said

  expect(said('24.16.0')).toMatch(/nodejs-26\.0\/bin\/node\n$/)
  expect(said('26.0.0')).toBe('')
})

it('refuses to build the container on a base image with an older Node', () => {
  expect(runAs({ version: '24.16.0' }, ['lib/cli/container/install.ts', fakePrograms({})])).toEqual({
    status: 1,
    said: expect.stringContaining('The base image has Node 24.16.0'),
  })
})

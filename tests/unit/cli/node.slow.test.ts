import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { fakePrograms, offlineMicromamba } from '#tests/support/runner/fake-programs'

// @not-in-check because it starts Node many times.

type Machine = { version: string; latin1?: boolean; offline?: boolean }

/** Runs Node as if it had this version, and with `latin1` the fault of decoding Windows-1252 as Latin-1. */
function runAs({ version, latin1, offline }: Machine, args: string[]) {
  const programs = fakePrograms({})
  if (!offline) {
    mkdirSync(join(programs, 'nodejs-24.16'))
    writeFileSync(join(programs, 'nodejs-24.16', 'installed'), '')
  }
  const disguise = `Object.defineProperty(process.versions, 'node', { value: '${version}' });
    if (${latin1}) TextDecoder = class extends TextDecoder {
      decode(bytes) { return this.encoding === 'windows-1252' ? String.fromCharCode(...bytes) : super.decode(bytes) }
    }`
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
  [{ version: '24.2.0' }, 'ours'],
  [{ version: '24.15.9' }, 'ours'],
  [{ version: '24.16.0' }, 'its own'],
  [{ version: '25.2.0', latin1: true }, 'ours'],
  [{ version: '26.0.0' }, 'its own'],
])('on a machine with Node %j, chooses %s', (machine, chosen) => {
  expect(choose(machine)).toEqual({ status: 0, said: `chose ${chosen}\n` })
})

it('falls back to Node 22.18 or newer if the download fails, and warns if imports would lose characters', () => {
  expect(choose({ version: '22.18.0', offline: true }).said).toMatch(/Node 22\.18\.0\nchose its own/)
  expect(choose({ version: '24.2.0', latin1: true, offline: true }).said).toMatch(/Windows-1252.*\nchose its own/)
  expect(choose({ version: '22.17.1', offline: true })).toEqual({
    status: 1,
    said: expect.stringContaining('install Node 24.16 or newer (this machine has 22.17.1)'),
  })
})

it('refuses to build the container on a base image with an early Node 24', () => {
  expect(runAs({ version: '24.2.0' }, ['lib/cli/container/install.ts', fakePrograms({})])).toEqual({
    status: 1,
    said: expect.stringContaining('The base image has Node 24.2.0'),
  })
})

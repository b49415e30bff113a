import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const calls = ['test', 'run translations -- --check', 'run test:slow']

/** Runs a copy of the script with a stand-in for npm, which fails for these arguments. */
function runScript(failing: string) {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quorum-ci-'))
  const script = join(folder.path, 'clone', '.ci', 'run')
  cpSync('.ci/run', script)

  const npm = `echo "$*" >> ../calls; if [ "$*" = "${failing}" ]; then echo "1 failed"; exit 3; fi; echo "0 failed"`
  writeFileSync(join(folder.path, 'npm'), `#!/bin/sh\n${npm}\n`, { mode: 0o755 })

  const env = { ...process.env, PATH: `${folder.path}:${process.env.PATH}` }
  const { status, stdout } = spawnSync('bash', [script], { env, encoding: 'utf8' })
  const called = readFileSync(join(folder.path, 'calls'), 'utf8').trim().split('\n')
  return { status, calls: called, lastLine: stdout.trim().split('\n').at(-1) }
}

it('runs both tiers, and checks the translations', () => {
  expect(runScript('nothing')).toEqual({ status: 0, calls, lastLine: '0 failed' })
})

it.each(calls)('goes on after npm %s fails, and ends with that failure', (failing) => {
  expect(runScript(failing)).toEqual({ status: 3, calls, lastLine: '1 failed' })
})

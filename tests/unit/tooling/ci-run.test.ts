import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

const translations = 'run translations -- --check'
const browsers = 'run test:slow -- --half browsers'
const rest = 'run test:slow -- --half rest'

/** Runs a copy of the script with stand-ins for npm, git and date. The clock shows `seconds` once npm has run. */
function runScript({ day = 0, seconds = 0, failing = '' }) {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-ci-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const script = join(folder, 'clone', '.ci', 'run')
  cpSync('.ci/run', script)

  const programs = {
    npm: `echo "$*" >> ../calls; if [ "$*" = "${failing}" ]; then echo "1 failed"; exit 3; fi; echo "0 failed"`,
    git: `echo ${day * 86_400 + 5}`,
    date: `if [ -f ../calls ]; then echo ${seconds}; else echo 0; fi`,
  }
  for (const [name, code] of Object.entries(programs))
    writeFileSync(join(folder, name), `#!/bin/sh\n${code}\n`, { mode: 0o755 })

  const env = { ...process.env, SAMPLES_DIR: '', PATH: `${folder}:${process.env.PATH}` }
  const { status, stdout } = spawnSync('bash', [script], { env, encoding: 'utf8' })
  const calls = readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n')
  return { status, calls, lastLine: stdout.trim().split('\n').at(-1) }
}

it('runs everything, and alternates the first half by the day of the commit', () => {
  expect(runScript({ seconds: 47 * 60 - 1 })).toEqual({
    status: 0,
    calls: ['test', translations, browsers, rest],
    lastLine: '0 failed',
  })
  expect(runScript({ day: 1 }).calls).toEqual(['test', translations, rest, browsers])
})

it('leaves out the second half after 47 minutes, which alone is no failure', () => {
  const lastLine = `INCOMPLETE after 47 minutes. Still to run: npm ${rest}`

  expect(runScript({ seconds: 47 * 60 })).toEqual({ status: 0, calls: ['test', translations, browsers], lastLine })
  expect(runScript({ seconds: 47 * 60, failing: browsers })).toMatchObject({ status: 3, lastLine })
})

it.each(['test', translations, browsers, rest])('goes on after npm %s fails, and ends with that failure', (failing) => {
  expect(runScript({ failing })).toEqual({
    status: 3,
    calls: ['test', translations, browsers, rest],
    lastLine: '1 failed',
  })
})

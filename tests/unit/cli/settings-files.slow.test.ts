import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { readEnvironmentText } from '../../../lib/cli/bootstrap/env-file.mjs'
import { resolveSettings, SettingsError } from '../../../lib/cli/bootstrap/settings.mjs'
import { environmentNames, settingProblemsOf } from '../../../lib/env-rules.mjs'

// @not-in-check because it reads many generated files.

let home: string
let warnings: string[]

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'quorum-settings-'))
  warnings = []
  return () => rmSync(home, { recursive: true })
})

const warn = (message: string) => void warnings.push(message)

function startWith(content: string | Uint8Array) {
  writeFileSync(join(home, '.env'), content)
  return resolveSettings('start', [`--env-file=${join(home, '.env')}`], {}, { home, warn }).env
}

const plain = '# Our site\nPORT=3001\nMAIL_FROM="Café #1 <hello@example.org>"\nHOME=/srv\nNODE_ENV=production\n'
const utf16 = () => Buffer.from(`\uFEFF${plain}`, 'utf16le')

it.each([
  ['a byte order mark', `\uFEFF${plain}`],
  ['Windows line endings', plain.replaceAll('\n', '\r\n')],
  ['old Mac line endings', plain.replaceAll('\n', '\r')],
  ['spaces and tabs', plain.replaceAll('=', ' =\u00a0').replaceAll('\n', ' \n\n\t')],
  ['UTF-16', utf16()],
  ['big-endian UTF-16', utf16().swap16()],
])('reads a file with %s', (_, content) => {
  expect(startWith(content)).toEqual({ PORT: '3001', MAIL_FROM: 'Café #1 <hello@example.org>' })
  expect(warnings).toEqual([])
})

it.each([
  ['QUORUM_DATA=hush # the big disk', 'the # and the text after it are part of QUORUM_DATA'],
  ['QUORUM_DATA="hush"#the big disk', 'the # and the text after it are part of QUORUM_DATA'],
  ['QUORUM_DATA= # hush', 'the # and the text after it are part of QUORUM_DATA'],
  ['QUORUM_DATA="hush', 'QUORUM_DATA continues on the next line'],
  ['QUORUM_DATA=“hush”', 'the quotes are part of QUORUM_DATA'],
  [Buffer.from('QUORUM_DATA=hush café', 'latin1'), 'QUORUM_DATA has a character that cannot be read'],
  ['export QUORUM_DATA=hush', 'QUORUM_DATA is ignored, as in systemd. Remove "export".'],
  ['QUORUM_DATA: hush', 'QUORUM_DATA is ignored. Write it as QUORUM_DATA=value.'],
  ['quorum_data=hush', 'QUORUM_DATA is ignored.'],
  ['$env:QUORUM_DATA="hush"', 'QUORUM_DATA is ignored.'],
  ['EMAIL_FROM=hush', 'there is no setting EMAIL_FROM. Did you mean MAIL_FROM?'],
])('warns about %s, with its line and without its value', (line, warning) => {
  startWith(Buffer.concat(['PORT=3001\r\n\r\n', line, '\r\n'].map((part) => Buffer.from(part))))
  expect(warnings).toEqual([expect.stringContaining(`.env, line 3: ${warning}`)])
  expect(warnings[0]).not.toContain('hush')
})

it('warns about the comment that makes a value invalid', () => {
  expect(() => startWith('PORT=3001 # for the proxy')).toThrow('PORT must be a number')
  expect(warnings).toEqual([expect.stringContaining('part of PORT')])
})

it('warns about a comment that systemd left in the environment', () => {
  const env = { QUORUM_DATA: '/data # the big disk', MAIL_FROM: 'Club #1 <hello@example.org>' }
  expect(resolveSettings('start', [], env, { home, warn }).env).toEqual(env)
  expect(warnings).toEqual([expect.stringContaining('part of QUORUM_DATA')])
})

it.each([
  ['a shell script', 'export SITE_URL=https://meet.example.org', 'No settings could be read'],
  ['JSON', '{ "SITE_URL": "https://meet.example.org" }', 'No settings could be read'],
  ['rich text', '{\\rtf1\\ansi\nPORT=3001}', 'as plain text in UTF-8'],
  ['UTF-16 without a byte order mark', Buffer.from(plain, 'utf16le'), 'as plain text in UTF-8'],
])('does not fall back to local mode if the file is %s', (_, content, message) => {
  expect(() => startWith(content)).toThrow(message)
})

it('points out a .env that is not in use', () => {
  vi.stubEnv('SUDO_USER', '')
  onTestFinished(() => void vi.unstubAllEnvs())
  writeFileSync(join(home, '.env'), 'PORT=3001')
  expect(resolveSettings('start', [], {}, { home, warn }).env).toEqual({})
  resolveSettings('start', [], {}, { home, warn, call: 'npx quorum' })
  resolveSettings('start', [], { PORT: '3001' }, { home, warn })
  resolveSettings('db-studio', [], {}, { home, warn })
  resolveSettings('check', [], {}, { home, warn })
  expect(warnings).toEqual([
    `The file .env is not read automatically. To use it: cd ${home} && npm start -- --env-file=.env`,
    `The file .env is not read automatically. To use it: cd ${home} && npx quorum start --env-file=.env`,
    `The file .env is not read automatically. To use it: cd ${home} && npm run db:studio -- --env-file=.env`,
  ])
})

it('has a sample file with every setting, which only lacks the secret', () => {
  const sample = readFileSync('.env.example', 'utf8')
  expect([startWith(sample), warnings]).toEqual([{}, [expect.stringContaining('has no settings. Remove the #')]])
  const all = readEnvironmentText(sample.replace(/^#(?=[A-Z])/gm, ''))
  expect(Object.keys(all).toSorted()).toEqual(environmentNames.toSorted())
  expect(settingProblemsOf(all)).toEqual([expect.stringMatching(/^NEXTAUTH_SECRET is missing/)])
})

it('reads back any quoted value', async () => {
  const roundTrip = fc.property(fc.string({ unit: 'binary-ascii' }), (value) => {
    expect(readEnvironmentText(`A="${value.replace(/["\\]/g, '\\$&')}"\nB=1`)).toEqual({ A: value, B: '1' })
  })
  await fc.assert(roundTrip)
})

it('accepts or refuses any file of 100 KB within a second of CPU time', async () => {
  const piece = fc.constantFrom(
    ...'aA1 .,-_@<>:/%#;="\'\\\n\r☕',
    'export ',
    'PORT',
    'smtp://',
    'https://',
    'postgres://',
  )
  const text = fc.string({ unit: piece, minLength: 1, maxLength: 3 })
  // A long run of one short pattern is what makes a regular expression backtrack.
  const bounded = fc.property(fc.constantFrom(...environmentNames), text, text, text, (name, head, run, tail) => {
    const value = head.padEnd(100_000, run) + tail
    const before = process.threadCpuUsage()
    try {
      settingProblemsOf(Object.fromEntries(environmentNames.map((each) => [each, value])))
      startWith(`${name}=${value}`)
    } catch (error) {
      if (!(error instanceof SettingsError)) throw error
    }
    expect(process.threadCpuUsage(before).user).toBeLessThan(1_000_000)
  })
  await fc.assert(bounded, { endOnFailure: true })
})

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { needsProc } from '#tests/support/runner/needs'
import { resolveSettings } from '../../../lib/cli/bootstrap/settings.mjs'
import { processSignature } from '../../../lib/programs/processes.mjs'

let home: string
let units: string

const settings = {
  SITE_URL: 'https://meet.example.org',
  NEXTAUTH_SECRET: 'vXh0Lq7Zt3nRk9Wc5Ys1Bd8Gm4Jf6PaU',
  MAIL_URL: 'smtps://me:p$x@mail.example.org',
  MAIL_FROM: 'hello@example.org',
  ORGANIZER_EMAIL: 'olga@example.org',
}
const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}`)

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'quorum-settings-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  units = join(home, 'units')
  mkdirSync(units)
  writeFileSync(join(home, 'quorum.env'), `${lines.join('\n')}\nPATH=/elsewhere\n`)
})

const ask = (command: string, env: Record<string, string> = {}, ...args: string[]) =>
  resolveSettings(command, args, env, { home, units })

function note(port: number, site: { signature: string; data: string; settings: string[] }): void {
  mkdirSync(join(home, '.data', 'sites'), { recursive: true })
  writeFileSync(join(home, '.data', 'sites', `${port}.json`), JSON.stringify({ port, ...site }))
}

function unit(file: string): void {
  const text = `[Service]\nWorkingDirectory=${home}\nEnvironment=QUORUM_DATA=/var/lib/quorum\nEnvironmentFile=${file}\n`
  writeFileSync(join(units, 'meet.service'), `${text}ExecStart=/usr/bin/env node lib/cli/bootstrap.mjs start\n`)
}

it('reads settings from a file, with precedence for the environment', () => {
  const file = join(home, 'quorum.env')
  const env = { PATH: '/bin', PORT: '3001', MAIL_FROM: 'other@example.org' }
  expect(ask('backup', env, '--env-file', file, '/backups')).toEqual({
    args: ['/backups'],
    env: { ...settings, ...env },
  })
  expect(ask('start', env, `--env-file=${file}`).env).toEqual({ ...settings, ...env })
})

it.each(['worker', 'seed', 'organizer', 'backup', 'restore'])(
  "%s finds the settings in the systemd unit of this folder's site",
  (command) => {
    unit(join(home, 'quorum.env'))
    expect(ask(command).env).toEqual({ ...settings, QUORUM_DATA: '/var/lib/quorum' })
    expect(ask(command, { DATABASE_URL: 'postgresql://db.example.org/club' }).env).toEqual({
      DATABASE_URL: 'postgresql://db.example.org/club',
    })
  },
)

it('lets doctor trust the certificates that the site trusts', () => {
  const file = join(home, 'quorum.env')
  writeFileSync(file, [...lines, 'NODE_EXTRA_CA_CERTS=/etc/company.pem'].join('\n'))
  unit(file)

  expect(ask('doctor').env.NODE_EXTRA_CA_CERTS).toBe('/etc/company.pem')
})

it('passes over units of other programs that it can’t read', () => {
  unit(join(home, 'quorum.env'))
  symlinkSync(join(home, 'gone'), join(units, 'a-dead-link.service'))
  mkdirSync(join(units, 'a-folder.service'))

  expect(ask('restore').env).toEqual({ ...settings, QUORUM_DATA: '/var/lib/quorum' })
})

it('finds the settings of the running site', needsProc, async () => {
  const env = { ...settings, QUORUM_DATA: '/var/lib/quorum', PORT: '3000', OTHER: 'x', NODE_ENV: 'test' as const }
  const site = spawn(process.execPath, ['-e', 'console.log(1); setInterval(() => {}, 1000)'], { env })
  onTestFinished(() => void site.kill())
  await once(site.stdout, 'data')
  const runs = { signature: processSignature(site.pid ?? 0), settings: ['SITE_URL'] }
  note(3000, { ...runs, data: '/var/lib/quorum' })
  const { OTHER, NODE_ENV, ...found } = env
  expect(ask('backup').env).toEqual(found)
  note(3001, { ...runs, data: '/var/lib/other' })
  expect(() => ask('backup')).toThrow(
    /More than one site runs.*\n {2}cd .* QUORUM_DATA=\/var\/lib\/(?:quorum|other) npm run/,
  )
  expect(ask('backup', { QUORUM_DATA: '/var/lib/quorum' }).env).toEqual(found)
})

it('lists the settings of the last start if it cannot find them', () => {
  note(3000, { signature: '1-1', data: '/var/lib/quorum', settings: ['SITE_URL', 'QUORUM_DATA'] })
  expect(() => ask('organizer')).toThrow(
    /last started with SITE_URL, QUORUM_DATA, and its data is in \/var\/lib\/quorum.*--env-file=FILE/,
  )
  note(3000, { signature: '1-1', data: join(home, '.data', 'local'), settings: ['PORT'] })
  expect(ask('organizer').env).toEqual({})
})

it('says how to give this account access to the file', () => {
  if (process.getuid?.() === 0) return
  chmodSync(join(home, 'quorum.env'), 0)
  unit(join(home, 'quorum.env'))
  expect(() => ask('backup')).toThrow(/may not read .*quorum\.env.*chgrp/)
})

it('lists all missing settings before anything is installed', () => {
  expect(() => ask('start', { SITE_URL: 'https://meet.example.org', PORT: 'many' })).toThrow(
    /PORT must be a number(?:.|\n)*NEXTAUTH_SECRET is missing(?:.|\n)*ORGANIZER_EMAIL is missing/,
  )
  expect(ask('test', { SITE_URL: 'https://meet.example.org' }).env).toEqual({ SITE_URL: 'https://meet.example.org' })
})

import { execFileSync } from 'node:child_process'
import { copyFileSync, globSync, readdirSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { git, readSourceCommit } from '#lib/cli/package/source-commit'
import { parseAddress } from '#lib/cli/ssh/address'
import { previousRelease } from '#lib/db/migrate/previous-release'
import { callFor, commandLineOf } from '../../../lib/cli/bootstrap/command-line.mjs'
import {
  build,
  currentServer,
  deploy,
  failure,
  fileOf,
  first,
  gigabyte,
  newServer,
  prepareStandIns,
  read,
  serverWith,
  success,
} from './deploy-stand-ins.ts'

// The laptop's part of `npm run deploy`, with stand-ins for ssh, scp and npm. tests/server has the server's part.
// @not-in-check because it starts the command in a new process each time.

beforeEach(prepareStandIns)

const [aBackup = ''] = globSync('tests/fixtures/releases/*.backup.gz')

it('uploads the files that flags name, and passes the other flags as text', async () => {
  writeFileSync(fileOf('my "password"'), 'hunter2')
  copyFileSync(aBackup, fileOf('old.gz'))
  const user = `-o'x "y" $(touch run) ; *`
  const flags = [`--smtp-user=${user}`, '--smtp-password-file', 'my "password"', '--backup', 'old.gz']

  expect(await deploy([...first, ...flags])).toMatchObject(success(/goes online.*only for trying things/s))

  expect(read('arguments').split('\n')).toEqual(['first', '/srv/quorum', build, '', '--yes', `--smtp-user=${user}`, ''])
  expect(read('uploaded')).toBe(
    'community.backup.gz\ninstall.sh\npackage.tgz\nquorum.sh\nreplace-package.sh\nsmtp-password\n',
  )
  expect(read('calls')).not.toContain('hunter2')
  expect(read('calls').match(/sudo/g)).toHaveLength(1)
  expect(read('calls')).toMatch(/ -O exit -- 192.0.2.1\n$/)
})

it('remembers the server, and never sends data or the flags of setup to a site that is set up', async () => {
  writeFileSync(fileOf('old.gz'), '')
  expect(await deploy([])).toMatchObject(failure(/Name one server/))
  await deploy(['you@192.0.2.1:2222', '--yes'])

  const upgraded = await deploy(['--backup', 'old.gz', '--smtp', 'x'], serverWith('0.8.0', {}))

  expect(upgraded).toMatchObject(success(/keeps its settings and data.*replaces version 0.8.0 on you@192.0.2.1:2222/s))
  expect(read('arguments')).toBe(`upgrade\n/srv/quorum\n${build}\n0123456789abcdef\nrestart\n`)
  expect(read('uploaded')).toBe('install.sh\npackage.tgz\nquorum.sh\nreplace-package.sh\n')
  expect(read('calls')).toContain('-o User=you -o Port=2222')
})

it('lets the previous release serve during an upgrade, and stops an older one first', async () => {
  const previous = await deploy(first, serverWith(previousRelease.number, {}))
  expect(previous.output).not.toContain('stops')
  expect(read('arguments')).toMatch(/\nreload\n$/)

  expect(await deploy([...first, '--dry-run'], serverWith('0.9.0', {}))).toMatchObject(
    success(/skips a release, so the site stops/),
  )
})

it('stops a commit from before the previous release, though it has that release’s number', async ({ skip }) => {
  const commit = git('rev-parse', '--verify', `${previousRelease.commit}^`)
  skip(!commit, 'needs the history of git')

  await deploy(first, serverWith(previousRelease.number, { commit }))
  expect(read('arguments')).toMatch(/\nrestart\n$/)

  await deploy(first, serverWith(previousRelease.number, { commit: previousRelease.commit }))
  expect(read('arguments')).toMatch(/\nreload\n$/)
})

it.each([
  ['too little memory', { memory: gigabyte / 2 }, /Problem +Memory/],
  ['a full disk', { free: gigabyte }, /Problem +Disk: .* Make room for 3.0 GB/],
  [
    'an old system',
    { system: 'ubuntu', release: '22.04', systemName: 'Ubuntu 22.04' },
    /This is Ubuntu 22.04. Use Debian/,
  ],
  ['another system', { system: 'fedora', release: '44' }, /Problem +System/],
  ['no sudo', { mayBecomeRoot: '' }, /has no sudo/],
  ['a clone', { way: 'clone' }, /Nothing was changed.*git pull && systemctl reload-or-restart quorum/],
  ['a container', { way: 'container' }, /Nothing was changed.*docker compose up/],
  ['a newer version', serverWith('99.0.0', {}), /runs version 99.0.0.*--force/s],
  ['a full disk before an upgrade', { ...serverWith('0.8.0', {}), free: 1 }, /Make room for 1.0 GB/],
])('uploads nothing to a server with %s', async (_, facts, message) => {
  expect(await deploy(first, { ...newServer, ...facts })).toMatchObject(failure(message))
  expect(read('uploaded')).toBe('')
})

it.each([
  ['a dry run', ['--dry-run'], newServer, /no community.*nothing is installed/s],
  ['a dry run of an upgrade', ['--dry-run'], serverWith('0.8.0', {}), /replaces version 0.8.0.*nothing is installed/s],
  ['a dry run with nothing new', ['--dry-run'], currentServer, /nothing is new/],
])('uploads nothing in %s', async (_, flags, facts, message) => {
  expect(await deploy([...first, ...flags], facts)).toMatchObject(success(message))
  expect(read('uploaded')).toBe('')
})

it.each([
  ['a flag that npm took', first, { npm_config_dry_run: 'true' }, /npm took --dry-run for itself/],
  ['no terminal', ['root@192.0.2.1'], {}, /Without a terminal/],
  ['a wrong domain', [...first, '--domain', 'a b'], {}, /Name the domain/],
  ['a folder for a file', [...first, '--backup', 'server'], {}, /There is no file .*server/],
  ['a file that is no backup', [...first, '--backup', 'facts'], {}, /facts/],
])('refuses %s before the long steps', async (_, args, settings, message) => {
  const result = await deploy(args, newServer, settings)

  expect(result).toMatchObject(failure(message))
  expect(result.output).not.toContain('packing')
})

it('uploads no package if nothing is new', async () => {
  expect(await deploy(first, currentServer)).toMatchObject(success(/nothing is new/))
  expect(read('uploaded')).toBe('install.sh\nquorum.sh\nreplace-package.sh\n')
})

it.each(['0', '142'])(
  'shows the answer of a server that runs no commands, and exits with %s',
  async (INSPECT_STATUS) => {
    expect(await deploy(first, {}, { INSPECT_STATUS })).toMatchObject(
      failure(/Welcome to the server!.*runs no commands/s),
    )
  },
)

it('says that an IPv6 address needs brackets', () => {
  expect(() => parseAddress('root@2001:db8::1')).toThrow('needs brackets')
})

it('keeps the server that worked until another one has', async () => {
  await deploy(first)
  const flags = ['--yes', '--backup', resolve(aBackup)]
  expect(await deploy(['you@192.0.2.2', ...flags], newServer, { INSTALL_STATUS: '1' })).toMatchObject(
    failure(/sudo refused/),
  )

  expect(await deploy(flags)).toMatchObject(success(/goes online on root@192.0.2.1/))
})

it('installs the same build again if no deploy has seen it answer', async () => {
  const facts = { ...currentServer, answered: 'another' }

  expect(await deploy(first, facts)).toMatchObject(success(/is running/))
})

it('refuses to replace a commit that this clone lacks, whatever its version, unless it is forced', async ({ skip }) => {
  const { commit } = readSourceCommit()
  skip(!commit, 'needs git')
  const unknown = serverWith('0.0.1', { commit: 'f'.repeat(40), hasChanges: true })

  expect(await deploy(first, unknown)).toMatchObject(
    failure(/commit fffffffff \(0.0.1, with uncommitted changes\).*git pull/s),
  )
  expect(await deploy([...first, '--force'], unknown)).toMatchObject(success(/replaces commit fffffffff/))
  expect(await deploy(first, serverWith('99.0.0', { commit }))).toMatchObject(success(/is running/))
})

it.each([
  [{ INSPECT_STATUS: '255' }, /ssh can’t sign in to root@192.0.2.1/],
  [{ UPLOAD_FAILS: 'yes' }, /The upload failed/],
  [{ INSTALL_STATUS: '1' }, /sudo refused/],
  [{ INSTALL_STATUS: '255' }, /was lost. Run the same command again/],
  [{ INSTALL_STATUS: '3' }, /The deploy stopped/],
])('names the cause after %o', async (settings, message) => {
  const result = await deploy(first, newServer, settings)

  expect(result).toMatchObject(failure(message))
  expect(result.output).not.toContain('only for trying')
  expect(readdirSync(fileOf('server'))).toEqual([])
})

it.each(['-oProxyCommand=x', 'root@-x', 'a b', "a'b", 'a;b', '$(x)', 'https://meet.example.org', ''])(
  'takes “%s” for no server',
  (text) => {
    expect(() => parseAddress(text)).toThrow('isn’t a server')
  },
)

it('reads an alias, an IPv6 address and a port', () => {
  expect(['meetup', 'a.b@[2001:db8::1]:22'].map(parseAddress)).toMatchObject([
    { host: 'meetup' },
    { user: 'a.b', host: '2001:db8::1', port: '22' },
  ])
})

it('has scripts that sh can read', () => {
  const scripts = ['ssh/inspect.sh', 'ssh/install.sh', 'ssh/replace-package.sh', 'deploy/quorum.sh']

  for (const script of scripts) expect(() => execFileSync('sh', ['-n', `lib/cli/${script}`]), script).not.toThrow()
})

it('writes `sudo quorum` in messages, but only about the site that this command is for', () => {
  const callIn = (home: string) => callFor(home, 'npx quorum', 'lib/cli/deploy/quorum.sh')

  expect([callIn('/srv/quorum'), callIn('/srv/quorum-2')]).toEqual(['sudo quorum', 'npx quorum'])
  expect(
    commandLineOf({ home: '/srv/quorum', call: 'sudo quorum' }, 'setup', { settings: 'PORT=3001', args: '--yes' }),
  ).toBe('sudo PORT=3001 quorum setup --yes')
})

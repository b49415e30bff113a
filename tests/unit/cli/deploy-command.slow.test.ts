import { execFile, execFileSync } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, delimiter, join } from 'node:path'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { readSourceCommit } from '#lib/cli/package/source-commit'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { quorumVersion } from '#lib/cli/serve/running'
import { parseAddress } from '#lib/cli/ssh/address'
import { callFor, commandLineOf } from '../../../lib/cli/bootstrap/command-line.mjs'

// The laptop's part of `npm run deploy`, with stand-ins for ssh, scp and npm. tests/server has the server's part.
// @not-in-check because it starts the command in a new process each time.

let folder: string
const fileOf = (name: string) => join(folder, name)
const read = (name: string) => (existsSync(fileOf(name)) ? readFileSync(fileOf(name), 'utf8') : '')

/** Answers the inspection with `facts`, and runs other commands in a folder. The uploaded install.sh only reports. */
const ssh = `#!/bin/sh
printf '%s\\n' "$*" >> "$FOLDER/calls"
for last; do :; done
case "$*" in *' -O exit '*) exit ;; *' -G '*) echo 'hostname 192.0.2.1'; exit ;; esac
if [ "$last" = sh ]; then cat "$FOLDER/facts"; exit \${INSPECT_STATUS:-0}; fi
if [ -n "$INSTALL_STATUS" ]; then case "$last" in *install.sh*) exit $INSTALL_STATUS ;; esac; fi
cd "$FOLDER/server" && exec sh -c "$last"`

const scp = `#!/bin/sh
[ -z "$UPLOAD_FAILS" ] || exit 1
while [ "$1" != -- ]; do shift; done; shift
for last; do :; done
to="$FOLDER/server/\${last##*:}"
while [ $# -gt 1 ]; do cp "$1" "$to"; shift; done
ls "$to" > "$FOLDER/uploaded"
echo 'printf "%s\\n" "$@" > "$FOLDER/arguments"' > "$to/install.sh"`

const npm = `require('fs').writeFileSync(process.argv[process.argv.indexOf('--pack-destination') + 1] + '/quorum.tgz', '')`

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-deploy-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))

  mkdirSync(fileOf('server'))
  const programs = { ssh, scp, sudo: '#!/bin/sh\nexec "$@"', 'npm.js': npm }
  for (const [name, text] of Object.entries(programs)) writeFileSync(fileOf(name), text, { mode: 0o755 })
})

const gigabyte = 1e9 / 1024
const newServer = {
  ...{
    way: 'new',
    folder: '/srv/quorum',
    mayBecomeRoot: 'yes',
    systemd: 'yes',
    system: 'debian',
    release: '12',
    systemName: 'Debian 12',
  },
  ...{ memory: gigabyte, swap: 0, free: 4 * gigabyte, freeForData: 4 * gigabyte },
}

function serverWith(version: string, metadata: object) {
  const packed = JSON.stringify({ build: '.next/builds/0123456789abcdef', ...metadata })
  return { ...newServer, way: 'package', answered: build, metadata: packed, manifest: JSON.stringify({ version }) }
}

function deploy(args: string[], facts: object = newServer, settings = {}): Promise<{ code: number; output: string }> {
  const lines = Object.entries(facts).map(([name, value]) => `${name}=${value}\n`)
  writeFileSync(fileOf('facts'), `Welcome to the server!\n${lines.join('')}`)
  const env = {
    ...{
      NODE_ENV: 'test' as const,
      PATH: `${folder}${delimiter}${process.env.PATH}`,
      NODE_COMPILE_CACHE: 'tests/.results/compiled',
    },
    ...{ FOLDER: folder, QUORUM_HOME: folder, npm_execpath: fileOf('npm.js'), ...settings },
  }

  return new Promise((done) =>
    execFile(process.execPath, ['lib/cli/deploy.ts', ...args], { env }, (error, stdout, stderr) =>
      done({ code: Number(error?.code ?? 0), output: stdout + stderr }),
    ),
  )
}

const failure = (output: RegExp) => ({ code: 1, output: expect.stringMatching(output) })
const success = (output: RegExp) => ({ code: 0, output: expect.stringMatching(output) })
const [aBackup = ''] = globSync('tests/fixtures/releases/*.backup.gz')
const build = basename(currentBuildFolder())

// An address has no domain to look up, so these tests ask no name server.
const first = ['root@192.0.2.1', '--yes']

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
  expect(read('arguments')).toBe(`upgrade\n/srv/quorum\n${build}\n0123456789abcdef\n`)
  expect(read('uploaded')).toBe('install.sh\npackage.tgz\nquorum.sh\nreplace-package.sh\n')
  expect(read('calls')).toContain('-o User=you -o Port=2222')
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
  ['a clone', { way: 'clone' }, /Nothing was changed.*git pull && systemctl reload quorum/],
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
  ['nothing new', [], serverWith(quorumVersion(), { build: `.next/builds/${build}` }), /nothing is new/],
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

it('keeps the server that worked until another one has', async () => {
  await deploy(first)
  await deploy(['you@192.0.2.2', '--yes'], newServer, { INSTALL_STATUS: '1' })

  expect(await deploy(['--yes'])).toMatchObject(success(/goes online on root@192.0.2.1/))
})

it('installs the same build again if no deploy has seen it answer', async () => {
  const facts = { ...serverWith(quorumVersion(), { build: `.next/builds/${build}` }), answered: 'another' }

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

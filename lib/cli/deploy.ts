import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { parseArgs } from 'node:util'
import { home } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { printStep, runCommand } from '#lib/cli/command/steps'
import { readSourceCommit } from '#lib/cli/package/source-commit'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { quorumVersion } from '#lib/cli/serve/running'
import { domainOrRefuse, setupOptions } from '#lib/cli/setup/questions'
import { chooseServer, rememberServer, rememberServerIfNone } from '#lib/cli/ssh/address'
import { Connection } from '#lib/cli/ssh/connection'
import { addCommunity, addNamedFiles, addPackage, readLaptopStage } from '#lib/cli/ssh/files'
import { checkServer, inspectServer, type Server } from '#lib/cli/ssh/server'
import { describeVersion, refuseToGoBack, type Version } from '#lib/cli/ssh/versions'
import { withLock } from '#lib/db/embedded/lock-file'
import { minuteMs } from '#lib/time/lengths'

// npm run deploy [-- USER@HOST]: puts the site online over ssh, or upgrades it. Its parts are in lib/cli/ssh, where
// install.sh is the server's. lib/cli/deploy has the files that end up on a server.

const options = { ...setupOptions, force: { type: 'boolean' } } as const

const lockFile = join(home, '.data', 'deploy.lock')

type Flags = ReturnType<typeof readArguments>['values']

/** `files` is a private folder on the laptop, whose content is uploaded. */
type Deploy = { flags: Flags; connection: Connection; server: Server; files: string; version: Version }

await runCommand(async (lifecycle) => {
  const { values: flags, positionals } = readArguments()
  if (process.platform === 'win32') throw new Refusal('deploy runs on Linux, macOS and WSL.')

  const address = chooseServer(positionals)
  const scratch = await lifecycle.open(
    async () => mkdtempSync(join(tmpdir(), 'quorum-')),
    async (folder) => rmSync(folder, { recursive: true, force: true }),
  )
  const files = join(scratch, 'files')
  mkdirSync(files, { mode: 0o700 })

  const connection = await lifecycle.open(
    async () => new Connection(address, join(scratch, 'ssh')),
    (opened) => opened.close(),
    5_000,
  )
  // Two deploys from one clone would share the package's folder, and the upload's.
  mkdirSync(join(home, '.data'), { recursive: true })
  if (existsSync(lockFile)) printStep('waiting for any other deploy from this clone')
  await withLock(lockFile, () => deploy(flags, connection, files), 30 * minuteMs)
})

function readArguments() {
  // npm has a --yes and a --force of its own, which someone may have in their settings.
  const lost = Object.keys(options).find(
    (name) => !['yes', 'force'].includes(name) && process.env[`npm_config_${name.replaceAll('-', '_')}`],
  )
  if (lost)
    throw new Refusal(`npm took --${lost} for itself. Put two dashes before the options: npm run deploy -- --${lost}`)

  return parseArgs({ options, allowPositionals: true })
}

async function deploy(flags: Flags, connection: Connection, files: string): Promise<void> {
  const server = await inspectServer(connection)
  const version = { build: basename(currentBuildFolder()), number: quorumVersion(), ...readSourceCommit() }

  const given = { flags, connection, server, files, version }
  await (server.installed ? upgrade(given, server.installed) : goOnline(given))

  if (!flags['dry-run']) rememberServer(connection.address)
}

async function goOnline({ flags, connection, server, files, version }: Deploy): Promise<void> {
  if (!process.stdin.isTTY && !flags.yes && !flags['dry-run'])
    throw new Refusal('Without a terminal, setup can’t ask its questions. Answer them with flags, and add --yes.')

  await addNamedFiles(files, flags)
  const domain = flags.domain === undefined ? await connection.findDomain() : domainOrRefuse(flags.domain)
  await checkServer(server, domain)

  printStep(`${describeVersion(version)} goes online on ${connection.address.text}`)
  if (server.hasBegunSetup) printStep('an earlier deploy didn’t finish, so this one continues with that one’s data')
  const movesCommunity = !server.hasBegunSetup && !flags.backup && announceMove(await readLaptopStage())
  if (flags['dry-run']) return printStep('this was a dry run: nothing is installed')

  rememberServerIfNone(connection.address)
  await addPackage(files)
  if (movesCommunity) await addCommunity(files)
  await connection.uploadAndInstall(files, ['first', server.folder, version.build, domain, ...setupArgumentsOf(flags)])

  console.log('From now on, the laptop’s copy is only for trying things.')
}

/** Says whether the laptop's site moves along, and returns that. */
function announceMove(stage: string | null): boolean {
  if (stage === null) printStep('the laptop has no community to bring along')
  else if (stage === 'sample') printStep('the laptop’s site is still the sample, so it stays behind')
  else printStep('the laptop’s community moves along')

  return stage !== null && stage !== 'sample'
}

async function upgrade({ flags, connection, server, files, version }: Deploy, installed: Version): Promise<void> {
  const ignored = Object.keys(flags).filter((name) => !['force', 'dry-run', 'yes'].includes(name))
  if (ignored.length > 0 || process.env.QUORUM_ENV_FILE)
    printStep(
      'the site is set up, so it keeps its settings and data. To change a setting, run on the server: sudo quorum setup',
    )

  if (server.servingBuild === version.build)
    return printStep(`nothing is new: ${connection.address.text} runs ${describeVersion(installed)}`)

  if (!flags.force) refuseToGoBack(installed, version)
  await checkServer(server)

  printStep(`${describeVersion(version)} replaces ${describeVersion(installed)} on ${connection.address.text}`)
  if (flags['dry-run']) return printStep('this was a dry run: nothing is installed')

  rememberServerIfNone(connection.address)
  await addPackage(files)
  await connection.uploadAndInstall(files, ['upgrade', server.folder, version.build, installed.build])

  printStep(`${describeVersion(version)} is running`)
}

/** The flags that `setup` gets as they are. With `=`, a value may begin with a dash. */
function setupArgumentsOf({ force: _force, backup: _backup, 'smtp-password-file': _file, ...passed }: Flags): string[] {
  return Object.entries(passed).map(([name, value]) => (value === true ? `--${name}` : `--${name}=${value}`))
}

import { copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { parseArgs } from 'node:util'
import { home } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { printStep, runCommand } from '#lib/cli/command/steps'
import { readSourceCommit } from '#lib/cli/package/source-commit'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { quorumVersion } from '#lib/cli/serve/running'
import { askInTerminal, domainOrRefuse, mayAsk, setupOptions } from '#lib/cli/setup/questions'
import { chooseServer, rememberServer, rememberUnfinishedServer } from '#lib/cli/ssh/address'
import { checkFromLaptop, saveServerFiles } from '#lib/cli/ssh/after-deploy'
import { Connection } from '#lib/cli/ssh/connection'
import { addCommunity, addNamedFiles, addPackage, readLaptopStage } from '#lib/cli/ssh/files'
import { addRecovery, continueRecovery, findRecovery } from '#lib/cli/ssh/recovery'
import { describeRecovery } from '#lib/cli/ssh/recovery-notice'
import { confirmRecovery } from '#lib/cli/ssh/recovery-questions'
import { savedBackupFile, setAsideBackupFile } from '#lib/cli/ssh/saved-site'
import { checkServer, inspectServer, type Server } from '#lib/cli/ssh/server'
import { describeVersion, mayOverlap, refuseToGoBack, type Version } from '#lib/cli/ssh/versions'
import { withLock } from '#lib/db/embedded/lock-file'
import { minuteMs } from '#lib/time/lengths'

// npm run deploy [-- USER@HOST]: puts the site online over ssh, upgrades it, or brings it back. Its parts are in
// lib/cli/ssh, where install.sh is the server's. lib/cli/deploy has the files that end up on a server.

const options = {
  ...setupOptions,
  force: { type: 'boolean' },
  'bucket-folder': { type: 'string' },
} as const

const lockFile = join(home, '.data', 'deploy.lock')

type Flags = ReturnType<typeof readArguments>['values']

/** `files` is a private folder on the laptop, whose content is uploaded. */
type Deploy = { flags: Flags; connection: Connection; server: Server; files: string; version: Version }

await runCommand(async (lifecycle) => {
  const { values: flags, positionals } = readArguments()
  if (process.platform === 'win32') throw new Refusal('deploy runs on Linux, macOS and WSL.')

  const address = chooseServer(positionals)
  const scratch = mkdtempSync(join(tmpdir(), 'quorum-'))
  // Unlike the lifecycle, this also runs if a closed terminal makes a question throw. The folder has people's data.
  process.on('exit', () => rmSync(scratch, { recursive: true, force: true }))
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

  if (flags['dry-run']) return

  rememberServer(connection.address)
  const settings = await saveServerFiles(connection, files)
  await checkFromLaptop(settings, !server.installed)
}

async function goOnline({ flags, connection, server, files, version }: Deploy): Promise<void> {
  if (!process.stdin.isTTY && !flags.yes && !flags['dry-run'])
    throw new Refusal('Without a terminal, setup can’t ask its questions. Answer them with flags, and add --yes.')

  await addNamedFiles(files, flags)
  const recovery = server.hasBegunSetup
    ? continueRecovery(connection.address)
    : await findRecovery(flags, files, () => obtainDomain(flags, connection))
  const knownDomain = flags.domain ?? recovery?.settings.SITE_URL
  const domain = knownDomain === undefined ? await connection.findDomain() : domainOrRefuse(knownDomain)
  await checkServer(server, domain)

  printStep(`${describeVersion(version)} goes online on ${connection.address.text}`)
  if (server.hasBegunSetup) printStep('an earlier deploy didn’t finish, so this one continues with that one’s data')
  else if (recovery) console.log(`${describeRecovery(recovery, domain)}\n`)
  const movesCommunity = !server.hasBegunSetup && !recovery && !flags.backup && announceMove(await readLaptopStage())
  if (flags['dry-run']) return printStep('this was a dry run: nothing is installed')

  const setupFlags = recovery ? await confirmRecovery(recovery.settings, recovery.backup, flags) : flags

  rememberUnfinishedServer(connection.address)
  await addPackage(files)
  if (recovery) addRecovery(files, recovery)
  if (recovery?.passesOverNewer) copyFileSync(savedBackupFile, setAsideBackupFile)
  if (movesCommunity) await addCommunity(files)
  await connection.uploadAndInstall(files, [
    'first',
    server.folder,
    version.build,
    domain,
    ...setupArgumentsOf(setupFlags),
  ])

  if (!recovery) console.log('From now on, the laptop’s copy is only for trying things.')
}

/** The domain whose copies to look for, if the settings have none. */
async function obtainDomain(flags: Flags, connection: Connection): Promise<string> {
  const ofHost = await connection.findDomain()
  const question = 'The site’s domain, to look for its copies in the bucket'

  return domainOrRefuse(flags.domain ?? (mayAsk(flags) ? await askInTerminal(question, ofHost) : ofHost))
}

/** Says whether the laptop's site moves along, and returns that. */
function announceMove(stage: string | null): boolean {
  if (stage === null) printStep('the laptop has no community to bring along')
  else if (stage === 'sample') printStep('the laptop’s site is still the sample, so it stays behind')
  else printStep('the laptop’s community moves along')

  const moves = stage !== null && stage !== 'sample'
  if (!moves) printStep('the site starts empty. To restore one instead, see docs/lost-server.md')
  return moves
}

async function upgrade({ flags, connection, server, files, version }: Deploy, installed: Version): Promise<void> {
  const ignored = Object.keys(flags).filter((name) => !['force', 'dry-run', 'yes'].includes(name))
  if (ignored.length > 0 || process.env.QUORUM_ENV_FILE)
    printStep(
      'the site is set up, so it keeps its settings and data. To change a setting, run on the server: sudo quorum setup',
    )

  if (server.servingBuild === version.build) {
    printStep(`nothing is new: ${connection.address.text} runs ${describeVersion(installed)}`)
    if (flags['dry-run']) return

    // Only root can read the settings. The site is up to date, so a failure only warns.
    return connection
      .uploadAndInstall(files, ['unchanged', server.folder, version.build])
      .catch((error: Error) => console.warn(`Warning: ${error.message}`))
  }

  if (!flags.force) refuseToGoBack(installed, version)
  await checkServer(server)

  printStep(`${describeVersion(version)} replaces ${describeVersion(installed)} on ${connection.address.text}`)
  const handover = mayOverlap(installed) ? 'reload' : 'restart'
  if (handover === 'restart')
    printStep('this skips a release, so the site stops for a moment, and the only way back is the backup')
  if (flags['dry-run']) return printStep('this was a dry run: nothing is installed')

  rememberUnfinishedServer(connection.address)
  await addPackage(files)
  await connection.uploadAndInstall(files, ['upgrade', server.folder, version.build, installed.build, handover])

  printStep(`${describeVersion(version)} is running`)
}

/** The flags that `setup` gets as they are. With `=`, a value may begin with a dash. */
function setupArgumentsOf({
  force: _force,
  'bucket-folder': _folder,
  backup: _backup,
  'smtp-password-file': _file,
  ...passed
}: Flags): string[] {
  return Object.entries(passed).map(([name, value]) => (value === true ? `--${name}` : `--${name}=${value}`))
}

import { existsSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { readSiteHealth } from '#lib/cli/checks/connections'
import { dataFolder, formatCliCommand, home } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { verifyBackup } from '#lib/db/backup/restore'
import { findBinariesForDataFolder } from '#lib/db/embedded/postgres-launch-config'
import { type Env, isCopyCommand } from '#lib/env'
import { minuteMs } from '#lib/time/lengths'
import { serverCommandFile } from '../bootstrap/command-line.mjs'
import { commandTextOf, readIfExists, replaceFile, setupMarker, unitTextOf, withSettings } from './files.ts'
import type { Settings } from './questions.ts'
import {
  entryScript,
  isClone,
  runAsSite,
  runAsSiteToItsEnd,
  runOrThrow,
  type SetupStep,
  serviceDataFolder,
  settingsFile,
  siteAccount,
  succeeds,
  unitFile,
} from './system.ts'

// The steps of `setup` that install and start the site itself.

/** The folder that the site writes to, besides its data. A clone builds itself; a package only unpacks into `.data`. */
const writableFolder = isClone ? home : join(home, '.data')
const ownedBySite = ['-o', 'quorum', '-g', 'quorum']
const startTimeoutMs = 15 * minuteMs
const organizerMarker = join(serviceDataFolder, 'organizer-made-by-setup')

/** Throws a Refusal if the service couldn't use this folder, or if the unit belongs to another site. */
export function requireUsableFolderAndUnit(): void {
  if (/^\/(?:root|home|tmp|var\/tmp)(?:\/|$)|[^\w./-]/.test(home))
    throw new Refusal(`A service can’t run from ${home}. Put Quorum into /srv/quorum, and run setup there.`)
  const unit = readIfExists(unitFile)
  const expected = [
    `WorkingDirectory=${home}`,
    'User=quorum',
    `EnvironmentFile=${settingsFile}`,
    `Environment=QUORUM_DATA=${serviceDataFolder}`,
  ]
  const missing = expected.find((line) => !unit.split('\n').includes(line))
  if (unit && missing)
    throw new Refusal(
      `${unitFile} has no line ${missing}, so it may belong to another site. Run setup in that site’s folder, or follow the manual way in docs/operating.md.`,
    )
}

/** Starting this command as root may have installed files in an existing site's folder, which the site couldn't change. */
export async function resetFileOwners(): Promise<void> {
  if (existsSync(unitFile) && statSync(writableFolder).uid !== 0)
    await runOrThrow('chown', '-R', '--from=root', `--reference=${writableFolder}`, writableFolder)
}

export async function aptSteps(needsCaddy: boolean): Promise<SetupStep[]> {
  const programs = {
    node: 'nodejs',
    sudo: 'sudo',
    ...(isClone && { npm: 'npm' }),
    ...(needsCaddy && { caddy: 'caddy' }),
  }
  const missing: string[] = []
  for (const [program, name] of Object.entries(programs)) if (!(await succeeds('which', program))) missing.push(name)
  const run = async () => {
    await runOrThrow('apt-get', 'update')
    // A new server often installs its updates right after its first boot.
    await runOrThrow('apt-get', 'install', '-y', '-o', 'DPkg::Lock::Timeout=300', ...missing)
  }
  return missing.length > 0 ? [{ description: `Install ${missing.join(', ')} with apt`, run }] : []
}

export function installSteps(settings: Settings): SetupStep[] {
  const { BACKUP_COPY: copy } = settings
  const copyFolder = copy && !isCopyCommand(copy) ? copy : null
  if (copyFolder && /^\/(?:root|home|tmp|var\/tmp)(?:\/|$)|["%\\\n]/.test(copyFolder))
    throw new Refusal(
      `A service can’t write to ${copyFolder}. Choose a folder on another disk, such as /mnt/backups/quorum.`,
    )
  return [
    {
      description: `Give ${writableFolder} and ${serviceDataFolder} to the account quorum`,
      run: async () => {
        if (!(await succeeds('id', 'quorum')))
          await runOrThrow('useradd', '--system', '--user-group', '--home-dir', serviceDataFolder, 'quorum')
        // Download PostgreSQL now, since the service doesn't have this shell's proxy settings.
        if (!settings.DATABASE_URL) await findBinariesForDataFolder(serviceDataFolder)
        // `backup` creates its folder with mode 700, and copying keeps that. The site's account must be able to read it.
        await runOrThrow('chmod', 'o+rx', home)
        await runOrThrow('chown', '-R', 'quorum:quorum', writableFolder)
        await runOrThrow('install', '-d', '-m', '700', ...ownedBySite, serviceDataFolder)
        if (copyFolder && !existsSync(copyFolder))
          await runOrThrow('install', '-d', '-m', '700', ...ownedBySite, copyFolder)
      },
    },
    {
      description: `Save the settings and the secret in ${settingsFile}`,
      run: async () =>
        replaceFile(settingsFile, withSettings(readIfExists(settingsFile), settings), {
          mode: 0o640,
          gid: siteAccount().gid,
        }),
    },
    {
      description: `Install the unit ${unitFile}`,
      run: async () => {
        if ((readIfExists(unitFile) || setupMarker).startsWith(setupMarker))
          replaceFile(unitFile, unitTextOf(home, entryScript))
        // A drop-in also applies to a unit that was installed by hand. With "-", the site starts even if the folder is gone.
        const lines = [
          '[Service]',
          'Environment=QUORUM_NEEDS_SITE_URL=yes',
          ...(copyFolder ? [`ReadWritePaths="-${copyFolder}"`] : []),
        ]
        for (const unit of [unitFile, '/etc/systemd/system/quorum-backup.service'].filter(existsSync))
          replaceFile(`${unit}.d/setup.conf`, `${setupMarker}${lines.join('\n')}\n`)
        await runOrThrow('systemctl', 'daemon-reload')
      },
    },
    ...commandSteps(),
  ]
}

/** No step if another program has the name. */
function commandSteps(): SetupStep[] {
  const text = commandTextOf(home, entryScript)
  if (!(readIfExists(serverCommandFile) || text).includes('\n# The command `quorum`')) return []

  const run = async () => replaceFile(serverCommandFile, text, { mode: 0o755 })
  return [{ description: `Install the command ${serverCommandFile}`, run }]
}

/** Checks the backup at once. There is no step if an earlier run has restored the same backup. */
export async function restoreSteps(settings: Settings, file: string): Promise<SetupStep[]> {
  const { madeAt } = (await verifyBackup(file)).head
  const [marker, temporaryCopy] = [
    join(serviceDataFolder, 'restored-by-setup'),
    join(serviceDataFolder, 'setup.backup.gz'),
  ]
  const hasDatabase = settings.DATABASE_URL || existsSync(join(serviceDataFolder, 'postgres'))
  if (hasDatabase && readIfExists(marker) === madeAt) return []
  const run = async () => {
    await runOrThrow('install', '-m', '600', ...ownedBySite, file, temporaryCopy)
    // If the marker were missing after a restore, the next run would try to restore into a full database.
    try {
      const output = runAsSiteToItsEnd(settings, 'restore', temporaryCopy)
      replaceFile(marker, madeAt)
      process.stdout.write(output)
    } finally {
      rmSync(temporaryCopy)
    }
  }
  return [{ description: `Restore the backup of ${madeAt}`, run }]
}

/** Throws a Refusal if a public site has run here without the service, whose data folder is another one. */
export function refuseToLeaveDataBehind({ DATABASE_URL }: Settings): void {
  const folder = dataFolder('production')
  if (!DATABASE_URL && existsSync(join(folder, 'postgres')) && !existsSync(join(serviceDataFolder, 'postgres')))
    throw new Refusal(
      `${folder} has a site’s data. Run ${formatCliCommand('backup')}, stop that site, and pass the file to setup with --backup.`,
    )
}

/** No step if an earlier run made this organizer, who may have stepped down since, unless --organizer names them again. */
export function organizerSteps(settings: Settings, isNamed: boolean): SetupStep[] {
  const { ORGANIZER_EMAIL: email = '' } = settings
  const isManualSite = !(readIfExists(unitFile) || setupMarker).startsWith(setupMarker)
  if (!isNamed && (isManualSite || readIfExists(organizerMarker) === email)) return []
  const run = async () => {
    await runAsSite(settings, 'organizer', email)
    replaceFile(organizerMarker, email)
  }
  return [{ description: `Make ${email} an organizer, and print a link that signs in`, run }]
}

/** Makes the organizer as `organizerSteps` does, but returns the link instead of printing it. */
export function makeSignInLink(settings: Settings): string {
  const { ORGANIZER_EMAIL: email = '' } = settings
  const output = runAsSiteToItsEnd(settings, 'organizer', email)
  replaceFile(organizerMarker, email)

  return /^https?:\S+$/m.exec(output)?.[0] ?? output
}

export async function restartSite(env: Env): Promise<void> {
  await runOrThrow('systemctl', 'enable', 'quorum')
  await succeeds('systemctl', 'reset-failed', 'quorum')
  await runOrThrow('systemctl', 'restart', 'quorum')
  const mainPid = () => runOrThrow('systemctl', 'show', '--value', '--property=MainPID', 'quorum')
  const pidAtStart = await mainPid()
  for (
    const end = Date.now() + startTimeoutMs;
    Date.now() < end && pidAtStart !== '0' && (await mainPid()) === pidAtStart;
    await wait(500)
  )
    if (['ok', 'degraded'].includes((await readSiteHealth(env))?.status ?? '')) return
  throw new Refusal(
    `The site did not start. Its log ends with:\n${await runOrThrow('journalctl', '-u', 'quorum', '-n', '20', '-o', 'cat')}`,
  )
}

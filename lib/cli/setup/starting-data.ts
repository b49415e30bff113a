import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { dataFolder, formatCliCommand, typedPath } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { formatTime, printStep } from '#lib/cli/command/steps'
import { Bucket } from '#lib/db/backup/bucket'
import { findNewestCopies } from '#lib/db/backup/bucket-folders'
import { assertKnownVersion, hasRows, verifyBackup } from '#lib/db/backup/restore'
import { assertDatabaseUsable } from '#lib/db/migrate/preconditions'
import type { Env } from '#lib/env'
import { domainOf } from './answers.ts'
import { isRecovery, readIfExists, replaceFile } from './files.ts'
import { type Ask, confirm, type Flags, isDeploy, nothingChanged, type Settings } from './questions.ts'
import {
  ownedBySite,
  runAsSiteToItsEnd,
  runOrThrow,
  type SetupStep,
  serviceDataFolder,
  unfinishedDeployFolder,
  uploadedBackupName,
} from './system.ts'

// The data that `setup` starts a site with.

/** The backup of a first deploy. It also counts if someone finishes that deploy by hand. */
export const deployedBackup: string = join(unfinishedDeployFolder, uploadedBackupName)

/** The file to restore; empty for none. A site that was online before never starts empty. */
export async function obtainBackup(flags: Flags, env: Env, ask: Ask, isFirstRun: boolean): Promise<string> {
  const needsData = isFirstRun && isRecovery()
  if (needsData && (await hasExternalData(env))) {
    printStep('the database in DATABASE_URL has data, so no backup is restored')
    if (isDeploy) rmSync(deployedBackup, { force: true })
    return ''
  }

  if (flags.backup) return flags.backup
  if (existsSync(deployedBackup)) return deployedBackup

  const typed = isFirstRun && !isDeploy ? await ask('A backup to start from (optional)', '') : ''
  if (!typed && needsData && !existsSync(join(serviceDataFolder, 'postgres')))
    throw new Refusal(
      `These settings are of a site that was online, but its database is empty. ${nothingChanged} Add --backup FILE.`,
    )

  return typed
}

async function hasExternalData({ directUrl }: Env): Promise<boolean> {
  if (!directUrl) return false

  await assertDatabaseUsable(directUrl, 'DATABASE_URL')
  return hasRows(directUrl)
}

/**
 * Asks before a site starts empty, or with a laptop's data, beside copies of its domain. A fresh clone doesn't know that
 * its site was online, and may name the old bucket only here.
 */
export async function confirmLeavingCopies(env: Env, backup: string, ask: Ask): Promise<void> {
  if (backup && (await verifyBackup(typedPath(backup))).head.mode !== 'local') return

  const [newest] = env.backupBucket ? await findNewestCopies(new Bucket(env.backupBucket), env) : []
  if (!newest) return

  console.log(`\nThis bucket has copies of ${domainOf(env)} already. The last is of ${formatTime(newest.madeAt)}.`)
  if (await confirm('Go on without restoring them?', ask)) return

  const how = isDeploy
    ? `run the same command with --bucket-folder ${newest.folder}`
    : `download ${newest.path}, and add --backup FILE`
  throw new Refusal(`${nothingChanged} To bring that site back, ${how}`)
}

/** Checks the backup at once. There is no step if an earlier run has restored the same backup. */
export async function restoreSteps(settings: Settings, file: string): Promise<SetupStep[]> {
  const { head } = await verifyBackup(file)
  await assertKnownVersion(head, file)

  const { madeAt } = head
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

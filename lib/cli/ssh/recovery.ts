import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkPublicAddress } from '#lib/cli/checks/connections'
import { typedPath } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { assertValidSettings } from '#lib/cli/serve/site'
import { hasOnlineMarker, withOnlineMarker, withSettings } from '#lib/cli/setup/files'
import { parseDomain, type Settings } from '#lib/cli/setup/questions'
import { uploadedBackupName } from '#lib/cli/setup/system'
import { decodeFile, readEnvironmentText } from '../bootstrap/env-file.mjs'
import { readEnvFileOption } from '../bootstrap/settings.mjs'
import { type Address, hasBegunDeployTo, hasFinishedDeploy } from './address.ts'
import { type Backup, type Flags, findBackup, isNewer } from './find-backup.ts'
import { askForLostServersBucket, askWhetherOnlineBefore } from './recovery-questions.ts'
import { isSavedSite, readSavedBackupTime, savedSettingsFile } from './saved-site.ts'

// Brings a site that was online before to an empty server. The laptop decides, so that a refusal installs nothing.

export type Recovery = {
  /** The settings' file; empty if none was saved. */
  text: string
  settings: Settings
  /** Null if only DATABASE_URL may have the data, or if the server has its backup already. */
  backup: Backup | null
  /** Whether the laptop's backup is newer than the one that someone chose. */
  passesOverNewer: boolean
}

/**
 * What to bring back, or null if the site goes online for the first time. Throws a Refusal if there is no usable backup.
 * @param files - the folder whose content is uploaded
 * @param obtainDomain - for settings without one; it may ask
 */
export async function findRecovery(
  flags: Flags,
  files: string,
  obtainDomain: () => Promise<string>,
): Promise<Recovery | null> {
  const known = readSettingsText()
  if (flags['new-site']) {
    assertMayStartAnew(known, flags)
    return null
  }

  if (hasOnlineMarker(known)) assertValidSettings(readEnvironmentText(known))
  await refuseSecondSite(readEnvironmentText(known), flags)

  const text = await askForBucketIfMissing(known, flags)
  const settings = readEnvironmentText(text)
  const savedAt = isSavedSite(settings) ? await readSavedBackupTime() : null
  const backup = await findBackup({
    settings,
    flags,
    obtainDomain,
    savedAt,
    downloadFile: join(files, uploadedBackupName),
  })
  // A fresh clone's --backup alone is only the data that a new site starts with.
  const isOfEarlierSite = backup?.copy || settings.NEXTAUTH_SECRET || hasFinishedDeploy()
  if (backup && isOfEarlierSite) return { text, settings, backup, passesOverNewer: isNewer(savedAt, backup) }

  if (!wasOnline(text) && !(await askWhetherOnlineBefore(settings, flags))) return null
  if (settings.DATABASE_URL) return { text, settings, backup: null, passesOverNewer: false }

  throw new Refusal(
    'This site was online before, and the laptop’s copy is only for trying things. Nothing was changed.\n' +
      `We found no backup that is complete in .data/online, and ${settings.BACKUP_BUCKET_URL ? 'none in the bucket' : 'no bucket in the settings'}.\n` +
      'Run the same command with --backup FILE. See docs/lost-server.md.',
  )
}

const wasOnline = (settingsText: string) => hasFinishedDeploy() || hasOnlineMarker(settingsText)

function assertMayStartAnew(text: string, flags: Flags): void {
  if (flags['bucket-folder']) throw new Refusal('Use either --new-site or --bucket-folder.')
  if (wasOnline(text))
    throw new Refusal('--new-site needs a fresh clone, and settings without SETUP_WAS_ONLINE. Nothing was changed.')
}

async function askForBucketIfMissing(text: string, flags: Flags): Promise<string> {
  const settings = readEnvironmentText(text)
  const searchesBucket = !flags.backup && (wasOnline(text) || flags['bucket-folder'])
  if (!searchesBucket || settings.BACKUP_BUCKET_URL) return text

  return withSettings(text, await askForLostServersBucket(settings, flags))
}

/** After a deploy that stopped, the settings are sent again, since someone may have corrected them. */
export function continueRecovery(address: Address): Recovery | null {
  const text = readSettingsText()
  if (!hasOnlineMarker(text) || !hasBegunDeployTo(address)) return null

  return { text, settings: readEnvironmentText(text), backup: null, passesOverNewer: false }
}

/** A file in --env-file that has a secret replaces the saved settings. Any other only changes them. */
function readSettingsText(): string {
  const { QUORUM_ENV_FILE: file } = process.env
  const text = file ? readWithWarnings(typedPath(file)) : ''
  const named = readEnvironmentText(text)
  if (named.NEXTAUTH_SECRET || !existsSync(savedSettingsFile)) return text

  if (named.SITE_URL) throw new Refusal('To bring the site back under a new domain, use --domain instead of SITE_URL.')
  return withSettings(readWithWarnings(savedSettingsFile), named)
}

function readWithWarnings(file: string): string {
  readEnvFileOption(file, console.warn)

  return decodeFile(readFileSync(file))
}

/** It would have the live site's secret and send its emails, and its files would replace the saved ones. */
async function refuseSecondSite(settings: Settings, { domain }: Flags): Promise<void> {
  const { SITE_URL = '' } = settings
  if (!domain || !SITE_URL || parseDomain(domain) === parseDomain(SITE_URL) || !isSavedSite(settings)) return

  if ((await checkPublicAddress(new URL(SITE_URL).origin)).status === 'fine')
    throw new Refusal(
      `This clone’s site still answers at ${SITE_URL}, so nothing was changed. To move it, stop it first. For a second site, use a fresh clone.`,
    )
}

/** Adds the files that install.sh needs. */
export function addRecovery(folder: string, { text, backup }: Recovery): void {
  if (text) writeFileSync(join(folder, 'settings.env'), withOnlineMarker(text))

  // A download is there already.
  if (backup && !backup.copy) copyFileSync(backup.file, join(folder, uploadedBackupName))
}

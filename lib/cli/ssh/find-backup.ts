import { rmSync } from 'node:fs'
import { typedPath } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { formatTime, printStep } from '#lib/cli/command/steps'
import { assertValidSettings } from '#lib/cli/serve/site'
import type { Settings, Flags as SetupFlags } from '#lib/cli/setup/questions'
import { Bucket } from '#lib/db/backup/bucket'
import { type BucketCopy, findNewestCopies, isNamedForSecret, listCopies } from '#lib/db/backup/bucket-folders'
import { assertKnownVersion, verifyBackup } from '#lib/db/backup/restore'
import { DamagedBackupError, NewerBackupError } from '#lib/db/errors'
import { bucketSettingsOf } from '#lib/env'
import { chooseFolder } from './choose-folder.ts'
import { savedBackupFile } from './saved-site.ts'

// Which backup a site comes back from.

export type Flags = SetupFlags & { 'bucket-folder'?: string }

/** A verified file on the laptop. It has `copy` if it was downloaded from the bucket. */
export type Backup = { file: string; madeAt: Date; copy?: BucketCopy }

type Search = {
  settings: Settings
  flags: Flags
  obtainDomain: () => Promise<string>
  /** The time of the laptop's backup, if that is this site's. */
  savedAt: Date | null
  downloadFile: string
}

/** A backup gets its name a moment before it is made. */
export const isNewer = (time: Date | null, { madeAt }: { madeAt: Date }): boolean =>
  time !== null && +time > +madeAt + 5_000

/** The backup that a flag names, or else the newest that is complete. */
export async function findBackup(search: Search): Promise<Backup | null> {
  const { flags, savedAt } = search
  if (flags.backup) return verifyFile(typedPath(flags.backup))

  const downloaded = await downloadNewestCopy(search).catch((error: Error) => {
    const other = savedAt
      ? `\nTo use the laptop’s backup of ${formatTime(savedAt)} instead: --backup ${savedBackupFile}`
      : '\nSaved settings are in .data/online/quorum.env, or your --env-file. To go on without the bucket: --backup FILE, or --new-site for a site that was never online.'
    throw error instanceof Refusal
      ? error
      : new Refusal(`${error.message} Nothing was changed, so you can run the same command again.${other}`)
  })

  return downloaded ?? (savedAt && verifyFile(savedBackupFile))
}

/** Null if there is no copy, or if the laptop's backup is to be used. */
async function downloadNewestCopy(search: Search): Promise<Backup | null> {
  const { settings, savedAt, downloadFile } = search
  const bucket = openBucket(settings)
  const folder = bucket && (await findFolder(bucket, search))
  if (!bucket || !folder) return null

  const copies = await listCopies(bucket, new Date(), folder)
  const [newest] = copies
  if (!newest)
    throw new Refusal(`The bucket has no backup in ${folder}. Nothing was changed.${await offerAllFolders(bucket)}`)

  // Only a person's choice gives a folder that ends before the laptop's backup, and that choice stands.
  const mayUseLaptop = savedAt !== null && !isNewer(savedAt, newest)
  for (const copy of copies) {
    if (mayUseLaptop && isNewer(savedAt, copy)) break

    const backup = await downloadUnlessDamaged(bucket, copy, downloadFile)
    if (backup) return backup
  }
  if (mayUseLaptop) return null

  throw new Refusal(
    `Every copy in ${folder} is damaged. Nothing was changed. Name another folder with --bucket-folder NAME, or add --backup FILE.`,
  )
}

function openBucket(settings: Settings): Bucket | null {
  assertValidSettings(
    Object.fromEntries(Object.entries(settings).filter(([name]) => name.startsWith('BACKUP_BUCKET_'))),
  )
  const access = bucketSettingsOf(settings)

  return access && new Bucket(access)
}

/** Null if the site has no folder, or if the laptop's backup is newer than its copies. */
async function findFolder(bucket: Bucket, { settings, flags, obtainDomain, savedAt }: Search): Promise<string | null> {
  if (flags['bucket-folder']) return flags['bucket-folder'].replace(/\/$/, '')

  const { SITE_URL = '', NEXTAUTH_SECRET: secret = '' } = settings
  const siteUrl = URL.canParse(SITE_URL) ? SITE_URL : `https://${await obtainDomain()}`
  const [newest, ...older] = await findNewestCopies(bucket, { siteUrl, secret })
  if (!newest)
    console.log(`The bucket has no folder with this site’s secret or domain.${await offerAllFolders(bucket)}`)
  if (!newest || isNewer(savedAt, newest)) return null

  const chosen = await chooseFolder([newest, ...older], secret, flags)
  const isLastWithSecret = chosen === [newest, ...older].find(({ folder }) => isNamedForSecret(folder, secret))
  return isLastWithSecret && isNewer(savedAt, chosen) ? null : chosen.folder
}

/** For a mistyped domain or folder. */
async function offerAllFolders(bucket: Bucket): Promise<string> {
  const folders = new Set((await listCopies(bucket, new Date())).map(({ folder }) => folder))

  return folders.size > 0 ? [' --bucket-folder NAME chooses another:', ...folders].join('\n  ') : ''
}

/** Any other failure throws, since an older copy would lose data that the next try can save. */
async function downloadUnlessDamaged(bucket: Bucket, copy: BucketCopy, file: string): Promise<Backup | null> {
  printStep(`downloading ${copy.path}`)
  await bucket.download(copy.path, file)

  try {
    return { ...(await verifyFile(file, copy.path)), copy }
  } catch (error) {
    if (!(error instanceof DamagedBackupError)) throw error

    console.warn(`Warning: ${copy.path} is damaged, so it is skipped.`)
    rmSync(file)
    return null
  }
}

async function verifyFile(file: string, shownName = file): Promise<Backup> {
  try {
    const { head } = await verifyBackup(file)
    await assertKnownVersion(head, file)
    return { file, madeAt: new Date(head.madeAt) }
  } catch (error) {
    if (!(error instanceof NewerBackupError)) throw error

    throw new Refusal(
      `${shownName} was made by a newer version of Quorum. Nothing was changed. Run git pull, and deploy again.`,
    )
  }
}

import { chmodSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkNewestCopy } from '#lib/cli/checks/bucket'
import { home } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { formatTime } from '#lib/cli/command/steps'
import { readEnvOrThrow } from '#lib/cli/serve/site'
import { readIfExists, withOnlineMarker } from '#lib/cli/setup/files'
import type { Settings } from '#lib/cli/setup/questions'
import { verifyBackup } from '#lib/db/backup/restore'
import { DamagedBackupError } from '#lib/db/errors'
import { earlierDomainsIn } from '#lib/env'
import { readEnvironmentText } from '../bootstrap/env-file.mjs'
import type { Connection } from './connection.ts'

// The server's settings and newest backup, which each deploy saves on the laptop. The server chooses no name here.

const savedFolder = join(home, '.data', 'online')
export const savedSettingsFile: string = join(savedFolder, 'quorum.env')
export const savedBackupFile: string = join(savedFolder, 'newest.backup.gz')
export const setAsideBackupFile: string = join(savedFolder, 'not-restored.backup.gz')

/** Downloads the server's settings into `scratch`, and returns their text. Throws if no site could start with them. */
export async function fetchSettings(connection: Connection, scratch: string): Promise<string> {
  const file = join(scratch, 'server.env')
  await connection.download('settings', file)

  const text = statSync(file).size < 1e6 ? readFileSync(file, 'utf8') : ''
  if (readEnvOrThrow(null, readEnvironmentText(text)).mode !== 'production')
    throw new Refusal('The server’s settings have no SITE_URL.')

  return text
}

/** Saves the backup also with a bucket, since one closed account can take the server and the bucket together. */
export async function saveSite(connection: Connection, text: string): Promise<void> {
  const settings = readEnvironmentText(text)
  if (existsSync(savedSettingsFile) && !isSavedSite(settings))
    throw new Refusal(
      `${savedFolder} has the files of a site with another secret or domain, and they stay. To save this site’s instead, as after a new NEXTAUTH_SECRET, move that folder away.`,
    )

  mkdirSync(savedFolder, { recursive: true })
  chmodSync(savedFolder, 0o700)
  await replace(savedSettingsFile, async (draft) =>
    writeFileSync(draft, withOnlineMarker(text), { mode: 0o600, flush: true }),
  )

  const env = readEnvOrThrow(null, settings)
  const bucket = env.backupBucket && (await checkNewestCopy(env.backupBucket, env))
  if (bucket) console.log(`\n${bucket.status === 'fine' ? 'The bucket works.' : 'Warning:'} ${bucket.text}`)

  try {
    await saveBackup(connection)
  } finally {
    await printSavedFiles()
  }
}

/** Whether these settings have the saved secret, and the saved domain as theirs or as an earlier one. */
export function isSavedSite(settings: Settings): boolean {
  const saved = readEnvironmentText(readIfExists(savedSettingsFile))
  const domainOf = ({ SITE_URL = '' }: Settings) => URL.parse(SITE_URL)?.hostname
  const domains = [domainOf(settings), ...earlierDomainsIn(settings)]

  return saved.NEXTAUTH_SECRET === settings.NEXTAUTH_SECRET && domains.includes(domainOf(saved))
}

/** Null if there is no complete backup on the laptop. Warns of a damaged one. */
export async function readSavedBackupTime(): Promise<Date | null> {
  if (!existsSync(savedBackupFile)) return null

  try {
    return new Date((await verifyBackup(savedBackupFile)).head.madeAt)
  } catch (error) {
    if (!(error instanceof DamagedBackupError)) throw error

    console.warn(`Warning: ${savedBackupFile} is damaged, so it can’t be used.`)
    return null
  }
}

function saveBackup(connection: Connection): Promise<void> {
  return replace(savedBackupFile, async (draft) => {
    await connection.download('backup', draft)
    await verifyBackup(draft).catch(() => {
      throw new Refusal('The server’s newest backup is damaged. Run there: sudo quorum backup')
    })
  })
}

/** The old file stays unless `write` succeeds. */
async function replace(file: string, write: (draft: string) => Promise<void>): Promise<void> {
  const draft = `${file}.partial`
  try {
    await write(draft)
    renameSync(draft, file)
  } finally {
    rmSync(draft, { force: true })
  }
}

async function printSavedFiles(): Promise<void> {
  const madeAt = await readSavedBackupTime()

  console.log('\nSaved, so that npm run deploy can replace a lost server:')
  console.log(`  ${savedSettingsFile}, the settings of ${formatTime(new Date())}`)
  if (madeAt) console.log(`  ${savedBackupFile}, the backup of ${formatTime(madeAt)}`)
  if (existsSync(setAsideBackupFile))
    console.log(`  ${setAsideBackupFile}, which you can delete if the site lacks nothing`)
  console.log('Keep that folder safe: its files hold passwords and people’s data.')
}

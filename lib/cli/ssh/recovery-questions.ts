import { checkHasCopies } from '#lib/cli/checks/bucket'
import { Refusal } from '#lib/cli/command/refusal'
import { askUntilBucketPasses } from '#lib/cli/setup/bucket-questions'
import { askInTerminal, confirm, mayAsk, type Settings } from '#lib/cli/setup/questions'
import { isNamedForSecret } from '#lib/db/backup/bucket-folders'
import { readEnv } from '#lib/env'
import type { Backup, Flags } from './find-backup.ts'

// What the laptop asks before it brings a site back, and what --yes does instead.

const howToNameBucket =
  'To name a bucket, put BACKUP_BUCKET_URL, BACKUP_BUCKET_KEY_ID and BACKUP_BUCKET_SECRET into a file, and add --env-file=FILE.'

/** Someone may have added a bucket on the server since the last deploy. Returns its settings, if any. */
export async function askForLostServersBucket(known: Settings, flags: Flags): Promise<Settings> {
  console.log('\nThe settings on this computer have no bucket. If the lost server had one, the newest backup is there.')

  const answers = mayAsk(flags) ? await askUntilBucketPasses(known, askInTerminal, checkHasCopies) : {}
  if (answers.BACKUP_BUCKET_URL) return answers
  if (flags['bucket-folder'])
    throw new Refusal(`--bucket-folder needs a bucket. Nothing was changed. ${howToNameBucket}`)

  console.log(`Going on without one. ${howToNameBucket}\n`)
  return {}
}

/** Settings that were saved before 0.10.0 look like a new site's. Scripts start new sites with such files, so --yes only warns. */
export async function askWhetherOnlineBefore({ NEXTAUTH_SECRET }: Settings, flags: Flags): Promise<boolean> {
  if (!NEXTAUTH_SECRET) return false

  console.warn('Warning: this starts a new site. If these settings are from a lost server, add --backup FILE instead.')
  return mayAsk(flags) && !(await confirm('Is this a new site?'))
}

/** Returns the flags for `setup`. If the settings have all its answers, this is the last question. Otherwise `setup` asks. */
export async function confirmRecovery(settings: Settings, backup: Backup | null, flags: Flags): Promise<Flags> {
  const hasAllAnswers = settings.SITE_URL && readEnv(settings, null).ok
  const folder = backup?.copy?.folder

  if (folder && !flags['bucket-folder'] && !isNamedForSecret(folder, settings.NEXTAUTH_SECRET))
    await confirmWithoutSecret(folder, flags)
  else if (hasAllAnswers && !flags.yes && !(await confirm('Go ahead?'))) throw new Refusal('Nothing was changed.')

  return hasAllAnswers ? { ...flags, yes: true } : flags
}

/** The copies may be of another community that had this domain, so --yes doesn't take them. */
async function confirmWithoutSecret(folder: string, flags: Flags): Promise<void> {
  if (mayAsk(flags) && (await confirm('Go ahead with this copy?'))) return

  throw new Refusal(`Nothing was changed: the bucket has copies of this domain, but these settings don’t have their secret.
  - To take them, add --bucket-folder ${folder}
  - To take another backup, add --backup FILE
  - To start anew, and leave them in the bucket, use a fresh clone and --new-site`)
}

import { randomBytes } from 'node:crypto'
import { maxBackupAgeMs } from '#domains/health/rules'
import { formatCliCommand } from '#lib/cli/command/data-folder'
import { formatTime } from '#lib/cli/command/steps'
import { Bucket } from '#lib/db/backup/bucket'
import { findNewestCopies, isNamedForSecret, listCopies } from '#lib/db/backup/bucket-folders'
import { readCopyState } from '#lib/db/backup/copy-state'
import type { BucketSettings, Env } from '#lib/env'
import { type Finding, fine, problem } from './finding.ts'

const asProblem = (error: Error) => problem(error.message)

/** Does with a small file all that copies and a restore need. */
export function tryBucket(settings: BucketSettings): Promise<Finding> {
  return tryWithTestFile(settings).catch(asProblem)
}

async function tryWithTestFile(settings: BucketSettings): Promise<Finding> {
  const bucket = new Bucket(settings)
  const folder = `quorum_test_${randomBytes(8).toString('hex')}/`
  const path = `${folder}test.txt`

  // First, because some storages create a mistyped bucket when they get a file.
  await bucket.list(folder)
  await bucket.upload(path, new Blob(['A test by Quorum’s setup.']))
  try {
    if (!(await bucket.list(folder)).includes(path))
      return problem('This address took a file, but doesn’t list it. Check the bucket’s address and name.')

    await bucket.readText(path)
    if (await isPublic(`${settings.url.replace(/\/$/, '')}/${path}`))
      return problem('Anyone can read this bucket’s files, and backups hold people’s data. Make it private.')

    return fine(`${settings.url} takes copies.`)
  } finally {
    await bucket.deleteForGood(folder, (other) => other === path)
  }
}

async function isPublic(url: string): Promise<boolean> {
  return (await fetch(url, { method: 'HEAD', redirect: 'manual', signal: AbortSignal.timeout(30_000) })).ok
}

/** Only reads. A bucket without copies is mistyped, or new and never checked for being private. */
export function checkHasCopies(settings: BucketSettings): Promise<Finding> {
  return listCopies(new Bucket(settings), new Date()).then(
    (copies) =>
      copies.length > 0 ? fine('It has copies.') : problem('This bucket has no copies. Check its address and name.'),
    asProblem,
  )
}

/** Whether a new server would find a copy of the last day, in `ownFolder` if that is known. Only reads. */
export function checkNewestCopy(settings: BucketSettings, env: Env, ownFolder?: string): Promise<Finding> {
  return findNewestCopies(new Bucket(settings), env).then((copies) => {
    const newest = copies.find(({ folder }) => !ownFolder || folder === ownFolder)

    return newest && Date.now() - +newest.madeAt < maxBackupAgeMs
      ? fine(`It has ${newest.path}.`)
      : problem('The bucket has no copy of the last day.')
  }, asProblem)
}

/** For `doctor`, which also knows how this server's last copy went. */
export async function checkBucket(backups: string, settings: BucketSettings, env: Env): Promise<Finding> {
  const { error, ownFolder } = await readCopyState(backups, settings)
  const finding = error ? problem(error) : await checkNewestCopy(settings, env, ownFolder)
  const retry = finding.status === 'fine' ? '' : ` To copy now: ${formatCliCommand('backup')}`

  return { ...finding, text: [finding.text + retry, ...(await describeOtherFolders(backups, env))].join('\n  ') }
}

/** A line for each other folder with the site's secret or domain. The site deletes nothing from those. */
export async function describeOtherFolders(backups: string, env: Env): Promise<string[]> {
  if (!env.backupBucket) return []

  const { ownFolder, restoredBackupMadeAt = 0 } = await readCopyState(backups, env.backupBucket)
  const lastCopies = await findNewestCopies(new Bucket(env.backupBucket), env).catch(() => [])
  const own = lastCopies.find(({ folder }) => folder === ownFolder)

  return lastCopies
    .filter((copy) => copy !== own)
    .map(({ folder, madeAt }) => {
      const described = `${folder} (last copy ${formatTime(madeAt)})`
      const isReplaced = own && isNamedForSecret(folder, env.secret) && +madeAt <= restoredBackupMadeAt

      return isReplaced
        ? `Once the site looks right, delete the bucket’s old folder ${described}, unless another server uses it. Erased people stay in it.`
        : `The bucket also has the folder ${described}, which may have data that this site lacks. Erased people stay in it.`
    })
}

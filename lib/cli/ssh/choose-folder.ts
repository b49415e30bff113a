import { Refusal } from '#lib/cli/command/refusal'
import { formatTime } from '#lib/cli/command/steps'
import { askInTerminal, type Flags, mayAsk } from '#lib/cli/setup/questions'
import { type BucketCopy, isNamedForSecret, newestOfEachSecret } from '#lib/db/backup/bucket-folders'
import { dayMs } from '#lib/time/lengths'

/** A folder whose last copy is this much older than another's belongs to an earlier server. */
const currentFolderMs = 7 * dayMs

/** Chooses the live site's folder. Each folder is given as its last copy, newest first. */
export async function chooseFolder(
  lastCopies: [BucketCopy, ...BucketCopy[]],
  secret: string,
  flags: Flags,
): Promise<BucketCopy> {
  const [newest] = lastCopies
  // Someone may have started another site on the domain since, so the live site's folder can be much older.
  const withSecret = lastCopies.find(({ folder }) => isNamedForSecret(folder, secret))
  const offeredAtAnyAge = withSecret ? [withSecret] : newestOfEachSecret(lastCopies)
  const current = lastCopies.filter(
    (copy) => offeredAtAnyAge.includes(copy) || +newest.madeAt - +copy.madeAt < currentFolderMs,
  )
  if (current.length === 1) return newest

  const chosen = await askWhichFolder(current, secret, flags)
  if (chosen) return chosen

  const orAnew = withSecret ? '' : ' To start anew instead, use a fresh clone and --new-site.'
  throw new Refusal(`Nothing was changed. Name the live site’s folder with --bucket-folder NAME.${orAnew}`)
}

async function askWhichFolder(copies: BucketCopy[], secret: string, flags: Flags): Promise<BucketCopy | undefined> {
  const lines = copies.map(
    ({ folder, madeAt }, at) =>
      `  ${at + 1}. ${folder}, last copy ${formatTime(madeAt)}${isNamedForSecret(folder, secret) ? ', with your secret' : ''}`,
  )
  console.log(
    `\nThe bucket has several current folders of this site, each named for its domain and first day:\n${lines.join('\n')}`,
  )

  const answer = mayAsk(flags) ? await askInTerminal('Which is the live site’s? (its number)', '') : ''
  return copies.find(({ folder }, at) => answer === folder || Number(answer) === at + 1)
}

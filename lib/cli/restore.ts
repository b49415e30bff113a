import { formatCliCommand, typedPath } from '#lib/cli/command/data-folder'
import type { Lifecycle } from '#lib/cli/command/lifecycle'
import { Refusal } from '#lib/cli/command/refusal'
import { formatCount, printStep, runCommand } from '#lib/cli/command/steps'
import { ensurePrismaClient } from '#lib/cli/serve/build'
import { describeHeldItems } from '#lib/cli/serve/held-items'
import { checkEnvironment, connectDatabase } from '#lib/cli/serve/site'
import { type RestoreResult, restoreBackup } from '#lib/db/backup/restore'
import { describeLinksToLocalSite } from '#lib/db/links-to-local-site'
import { hourMs } from '#lib/time/lengths'

// npm run restore -- file: restores a backup into an empty database, and migrates it to this version.

// The database was empty, so we can't tell what the site was before.
const accessNotices = {
  public:
    'The restored site is public, as it was in this backup. If you made it for members only since, do that again in Site settings.',
  members: 'The restored site is for members only.',
}

await runCommand(async (lifecycle) => {
  const [file, more] = process.argv.slice(2)
  if (!file || more !== undefined)
    throw new Refusal(`Name the backup: ${formatCliCommand('restore', 'path/to/the.backup.gz')}`)
  await checkEnvironment()
  await lifecycle.open(ensurePrismaClient)
  const env = await connectDatabase(lifecycle)
  const { madeAt, rows, migrated, isFromLocalMode, tokens, access } = await lifecycle.open(() =>
    restoreBackup(env.directUrl, typedPath(file)),
  )
  printStep(`${rows} rows are restored, as of ${madeAt}`)
  if (migrated.length > 0) printStep(`applied ${formatCount(migrated.length, 'migration')}`)
  await holdOverdueEmails(lifecycle)

  const links = env.mode === 'production' ? await describeLinksToLocalSite(env) : null
  if (links) console.log(`\n${links}`)

  // A first deploy has only just made its backup.
  const isFirstDeploy = env.mode === 'production' && isFromLocalMode && Date.now() - Date.parse(madeAt) < hourMs
  if (!isFirstDeploy) printWhatToRedo({ access, tokens })
  if (env.mode === 'production' && !isFromLocalMode)
    console.log('Once the site runs, it emails the organizers what else to redo.')
})

async function holdOverdueEmails(lifecycle: Lifecycle): Promise<void> {
  // The imports are dynamic, because on a fresh clone the Prisma client does not exist when this file is loaded.
  await lifecycle.open(
    () => import('#lib/db/client'),
    (client) => client.disconnect(),
  )
  const { holdAfterRestore } = await import('#domains/events/messages/hold-after-restore')

  const held = await lifecycle.open(holdAfterRestore)
  if (held.length > 0) console.log(`\n${describeHeldItems(held)}`)
}

function printWhatToRedo({ access, tokens }: Pick<RestoreResult, 'access' | 'tokens'>): void {
  console.log(`\n${accessNotices[access]}`)
  if (tokens.length > 0) {
    console.log('\nThese access tokens work now. If one was revoked after the backup, revoke it again in Organize:')
    for (const { name, owner } of tokens) console.log(`  - ${name} (${owner})`)
  }
  console.log('\nAnyone who replaced their personal calendar address after the backup has to replace it again.')
}

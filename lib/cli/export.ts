import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { formatCliCommand, home, root, typedPath } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { printStep, runCommand } from '#lib/cli/command/steps'
import { ensurePrismaClient } from '#lib/cli/serve/build'
import { checkEnvironment, connectAndMigrateDatabase, requireExistingSite } from '#lib/cli/serve/site'

// npm run export -- FOLDER: writes the whole community as files. See docs/export.md.

await runCommand(async (lifecycle) => {
  const [name, ...more] = parseArgs({ allowPositionals: true }).positionals
  if (!name || more.length > 0)
    throw new Refusal(`Name one folder, new or empty: ${formatCliCommand('export', '/tmp/our-community')}`)
  // npm runs scripts in the repository's root. INIT_CWD is the folder in which the user typed the command.
  const folder = typedPath(name, home === root ? process.env.INIT_CWD : undefined)
  requireExistingSite(await checkEnvironment())
  await lifecycle.open(ensurePrismaClient)
  await connectAndMigrateDatabase(lifecycle, { translates: true })
  const { exportToFolder } = await import('#domains/export/community/commands')
  const stopped = new AbortController()
  // On SIGINT or SIGTERM, abort the export and wait until it has removed its partial files.
  const { saving } = await lifecycle.open(
    async () => ({ saving: exportToFolder(folder, stopped.signal) }),
    ({ saving }) => Promise.allSettled([saving, stopped.abort()]),
    30_000,
  )
  await Promise.allSettled([saving])
  const saved = await lifecycle.open(() => saving)
  if (!saved.ok) throw new Refusal(saved.failure.message)

  const { websiteFolders } = await import('#domains/export/community/view-export-files')
  const isPublic = existsSync(join(folder, websiteFolders.public))
  const homePage = join(folder, isPublic ? websiteFolders.public : websiteFolders.members, 'index.html')
  printStep(`${saved.value.toLocaleString('en-US')} files are exported. Open ${homePage}`)
  printStep(
    isPublic
      ? `${join(folder, 'private')} has email addresses and drafts. Don’t publish it.`
      : 'This site is for members only. Don’t publish any of these files.',
  )
})

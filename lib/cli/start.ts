import { dataFolder } from '#lib/cli/command/data-folder'
import { runCommand } from '#lib/cli/command/steps'
import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { enableBuildCompileCache } from '#lib/cli/serve/builds'
import { ensureInitialData } from '#lib/cli/serve/initial-data'
import { adoptInstallationId } from '#lib/cli/serve/instance'
import { renewProgramsForUpgrade, switchToSupportedNode } from '#lib/cli/serve/renew-programs'
import { findRunningSite, isUpgrade, pidOf } from '#lib/cli/serve/running'
import { currentVersionFolder, serve } from '#lib/cli/serve/serve'
import { checkEnvironment, checkPort, connectAndMigrateDatabase } from '#lib/cli/serve/site'
import { upgradeRunningSite } from '#lib/cli/serve/upgrade'
import { findBinariesForDataFolder } from '#lib/db/embedded/postgres-launch-config'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { checkMigratable } from '#lib/db/migrate/migrate'
import { isProcessWithSignatureAlive } from '../programs/processes.mjs'

// npm start: installs, builds and runs a site on a machine that has only Node. If the site (same data folder and port)
// is already running, this upgrades it: it builds and migrates, then has the site's supervisor start the new version.

await runCommand(async (lifecycle) => {
  await switchToSupportedNode()
  const given = await checkEnvironment()
  const site = findRunningSite(given.port)
  const after = site && pidOf(site.signature) === Number(process.env.QUORUM_SUCCEEDS) ? site : null
  // Windows cannot upgrade a running site, because it has no SIGUSR2 to send to the supervisor.
  const upgrades =
    process.platform !== 'win32' &&
    site !== null &&
    after === null &&
    site.keeper !== null &&
    isProcessWithSignatureAlive(site.keeper)
  if (!after && !upgrades) await checkPort(given)
  if (given.databaseUrl) await checkMigratable(given.directUrl)
  else if (upgrades) await lifecycle.open(() => checkRunningDatabase(dataFolder(given.mode)))
  // Downloads PostgreSQL during the build. A failure is reported when the database opens.
  else findBinariesForDataFolder(dataFolder(given.mode)).catch(() => {})
  await lifecycle.open(ensurePrismaClient)
  const build = await lifecycle.open(ensureBuild)
  // A successor is started by the command that has just done this.
  if (!after && isUpgrade(given.port, build)) await lifecycle.open(renewProgramsForUpgrade)
  if (upgrades) return upgradeRunningSite(lifecycle, given, site, build)
  enableBuildCompileCache(currentVersionFolder(build))
  const opened = await connectAndMigrateDatabase(lifecycle, { translates: true })
  const env = await lifecycle.open(() => adoptInstallationId(opened))
  await lifecycle.open(() => ensureInitialData(env))
  await serve(lifecycle, env, { build, after })
})

/** This can't wait until the migration: a renewed PostgreSQL restarts, and then shows no connections of the running site. */
async function checkRunningDatabase(folder: string): Promise<void> {
  const database = await startEmbeddedPostgres(folder)

  await checkMigratable(database.url).finally(database.stop)
}

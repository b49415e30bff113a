import { ensurePrismaClient } from '#lib/cli/serve/build'
import { trimFonts } from '#lib/cli/serve/fonts'
import { ensureInitialData } from '#lib/cli/serve/initial-data'
import { serve } from '#lib/cli/serve/serve'
import { checkEnvironment, checkPort, connectAndMigrateDatabase } from '#lib/cli/serve/site'
import { runCommand } from './steps.ts'

// npm run dev: runs the site without a build and with hot reload.

await runCommand(async (lifecycle) => {
  await checkPort(await checkEnvironment())
  await lifecycle.open(ensurePrismaClient)
  await lifecycle.open(trimFonts)
  const env = await connectAndMigrateDatabase(lifecycle, { translates: true })
  await lifecycle.open(() => ensureInitialData(env))
  await serve(lifecycle, env, 'dev')
})

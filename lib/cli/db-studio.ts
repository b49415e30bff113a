import { checkEnvironment, connectDatabase, requireExistingSite } from '#lib/cli/serve/site'
import { runTool } from './run.ts'
import { runCommand } from './steps.ts'

// npm run db:studio: opens the site's database in Prisma Studio. Options such as `-- --port 5555` go to Studio.

await runCommand(async (lifecycle) => {
  requireExistingSite(await checkEnvironment())
  const { directUrl } = await connectDatabase(lifecycle)
  const args = ['studio', ...process.argv.slice(2)]
  const { code } = await lifecycle.open(() => runTool('prisma', args, { show: true, env: { DATABASE_URL: directUrl } }))
  process.exitCode = code
})

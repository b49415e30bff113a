import { parseArgs } from 'node:util'
import { formatCliCommand } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { printStep, runCommand } from '#lib/cli/command/steps'
import { ensurePrismaClient } from '#lib/cli/serve/build'
import { checkEnvironment, connectAndMigrateDatabase } from '#lib/cli/serve/site'

// npm run seed: loads the sample community. npm run seed -- --empty "Name": creates an empty community.

await runCommand(async (lifecycle) => {
  const name = readCommunityNameArgument()
  const { mode } = await checkEnvironment()
  if (mode === 'production' && name === undefined) {
    throw new Refusal(
      `The sample community stays out of production. Start from a name: ${formatCliCommand('seed', '--empty "Name"')}`,
    )
  }
  await lifecycle.open(ensurePrismaClient)
  await connectAndMigrateDatabase(lifecycle)
  const { seedEmptySite, seedSample } = await import('#domains/sample/seed')
  await lifecycle.open(() => (name === undefined ? seedSample() : seedEmptySite(name)))
  printStep(name === undefined ? 'sample community is loaded' : `${name} is ready, without events or people`)
})

function readCommunityNameArgument(): string | undefined {
  const usage = `${formatCliCommand('seed')}, or ${formatCliCommand('seed', '--empty "Name of the community"')}`
  try {
    const { empty } = parseArgs({ options: { empty: { type: 'string' } } }).values
    if (empty?.trim() === '') throw new Error('no name')
    return empty?.trim()
  } catch {
    throw new Refusal(`Two ways to call it: ${usage}`)
  }
}

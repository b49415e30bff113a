import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { printStep, runCommand } from './steps.ts'

// npm run build: builds for production, so that the next `npm start` does not have to. Needs no settings or database.

await runCommand(async (lifecycle) => {
  await lifecycle.open(ensurePrismaClient)
  printStep(`the production build is in ${await lifecycle.open(ensureBuild)}`)
})

import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { printStep, runCommand } from './steps.ts'

// npm run build: builds for production, so that the next `npm start` does not have to. Needs no settings or database.

await runCommand(async (stops) => {
  await stops.open(ensurePrismaClient)
  printStep(`the production build is in ${await stops.open(ensureBuild)}`)
})

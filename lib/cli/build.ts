import { ensureBuild, ensureClient } from '#lib/cli/serve/build'
import { runCommand, step } from './steps.ts'

// npm run build: builds for production, so that the next `npm start` does not have to. Needs no settings or database.

await runCommand(async (stops) => {
  await stops.open(ensureClient)
  step(`the production build is in ${await stops.open(ensureBuild)}`)
})

import { ensurePrismaClient } from '#lib/cli/serve/build'
import { openWorker, startHealthChecks } from '#lib/cli/serve/serve'
import { checkEnvironment, openDatabase } from '#lib/cli/serve/site'
import { printStep, runCommand } from './steps.ts'

// npm run worker: runs the job queue's worker as a separate process. The server then needs WORKER=apart.

await runCommand(async (stops) => {
  await checkEnvironment()
  await stops.open(ensurePrismaClient)
  await openDatabase(stops)
  await startHealthChecks(stops, { hasWorker: true })
  await stops.open(openWorker, (worker) => worker.stop(), 7_000)
  printStep('worker runs')
  await stops.untilStopped()
})

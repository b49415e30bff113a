import { availableParallelism, totalmem } from 'node:os'
import process from 'node:process'

/** `forced` is the value of QUORUM_TEST_WORKERS. */
export type Machine = { cores: number; memoryBytes: number; forced?: string | undefined }

/** How many files Vitest and Playwright each run at once, and the connections that the test database allows for that. */
export type Workers = { vitest: number; browsers: number; databaseConnections: number }

/** For a worker, its part of PostgreSQL and its share of the browsers. */
const bytesPerWorker = 1.5 * 2 ** 30
const connectionsPerWorker = 50

/** Tests often wait, so two workers also help on one core. With more than 16, the longest file decides. */
const [fewest, most] = [2, 16]

/** @throws Error if `forced` is no number of workers */
export function workersFor({ cores, memoryBytes, forced }: Machine): Workers {
  const fitting = Math.min(cores, Math.floor(memoryBytes / bytesPerWorker), most)
  const vitest = forced ? readForced(forced) : Math.max(fewest, fitting)

  // Browsers run beside Vitest, and each is several processes. They also share one site.
  const browsers = Math.min(vitest, Math.max(fewest, Math.floor(vitest / 2)))

  return { vitest, browsers, databaseConnections: Math.max(fewest, vitest) * connectionsPerWorker }
}

function readForced(text: string): number {
  if (/^[1-9]\d?$/.test(text)) return Number(text)

  throw new Error(`QUORUM_TEST_WORKERS is ${JSON.stringify(text)}. Write a number from 1 to 99, or leave it out.`)
}

/** The workers for this machine, within the limits of its container. */
export function workersHere(): Workers {
  const memoryBytes = Math.min(totalmem(), process.constrainedMemory?.() || Number.POSITIVE_INFINITY)

  return workersFor({ cores: availableParallelism(), memoryBytes, forced: process.env.QUORUM_TEST_WORKERS })
}

import { mkdirSync, openSync } from 'node:fs'
import { dirname } from 'node:path'
import type { TestProject } from 'vitest/node'
import { haltTimedJobs } from '#tests/support/sites/halt-timed-jobs'
import { httpLog, secretsIn } from '#tests/support/sites/log'
import { OwnSite } from '#tests/support/sites/own-site'

declare module 'vitest' {
  interface ProvidedContext {
    /** The port of the site that tests without a browser share. */
    sitePort: number
  }
}

/** Starts one site for the run: the production build with the sample community. */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  mkdirSync(dirname(httpLog), { recursive: true })
  const site = await OwnSite.startWithSample('', () => ({ LOG_LEVEL: 'info' }), openSync(httpLog, 'w'))
  // Some tests check that a request changes nothing in the whole database.
  await haltTimedJobs(site)
  project.provide('sitePort', site.port)

  return async () => {
    try {
      await checkLog(site)
    } catch (error) {
      // Vitest only prints an error of a teardown.
      process.exitCode = 1
      throw error
    } finally {
      await site.remove()
    }
  }
}

/** Every file writes to the log, so it is searched after the last one. */
async function checkLog(site: OwnSite): Promise<void> {
  const { found } = await secretsIn(httpLog, (await site.database()).url)
  if (found.length > 0) throw new Error(`${httpLog} has secrets: ${found.join(', ')}`)
}

import { mkdirSync, openSync } from 'node:fs'
import { dirname } from 'node:path'
import type { TestProject } from 'vitest/node'
import { httpLog } from '#tests/support/sites/log'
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
  await haltTimedJobs(site)
  project.provide('sitePort', site.port)
  return () => site.remove()
}

/**
 * Some tests check that a request changes nothing in the whole database, so no job may start by the clock: recurring jobs are
 * dropped, and delayed ones wait a day longer. Moving the schedules ahead won't do, since each new worker resets them.
 */
async function haltTimedJobs(site: OwnSite): Promise<void> {
  await site.rows(
    `CREATE FUNCTION halt_timed_job() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
       IF NEW.key LIKE 'schedule:%' THEN RETURN NULL; END IF;
       IF NEW.run_at > now() + interval '1 minute' THEN NEW.run_at := NEW.run_at + interval '1 day'; END IF;
       RETURN NEW;
     END $$`,
  )
  await site.rows(
    'CREATE TRIGGER halt_timed_job BEFORE INSERT ON graphile_worker._private_jobs FOR EACH ROW EXECUTE FUNCTION halt_timed_job()',
  )
}

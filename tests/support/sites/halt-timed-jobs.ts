import type { OwnSite } from './own-site.ts'

/**
 * Lets no job start by the clock: recurring jobs are dropped, and delayed ones wait a day longer. Moving the schedules ahead
 * won't do, since each new worker resets them.
 */
export async function haltTimedJobs(site: OwnSite): Promise<void> {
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

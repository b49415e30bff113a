import { expect } from '@playwright/test'
import { paths } from '#lib/paths'
import { act, actionIds, ask } from '#tests/support/roles/ask'
import type { OwnSite } from '#tests/support/sites/own-site'
import { signInByApi } from '#tests/support/sites/site'
import type { Someone } from './people.ts'

/** Always ahead, or browsers would drop cookies as expired. */
export const year = new Date().getFullYear() + 2

export function secondThursdayOf(month: string): string {
  const day = new Date(`${year}-${month}-08`)
  while (day.getUTCDay() !== 4) day.setUTCDate(day.getUTCDate() + 1)
  return day.toISOString().slice(0, 10)
}

/** Deletes the waiting jobs, and lists the running ones. */
const dropJobsSql = `
  SELECT task_identifier FROM graphile_worker.jobs
   WHERE id NOT IN (SELECT id FROM graphile_worker.complete_jobs(ARRAY(SELECT id FROM graphile_worker.jobs)))`

/** A replica checks no foreign keys and runs no triggers. TRUNCATE could deadlock with the running site. */
const deleteAllRowsSql = `
  DO $$ DECLARE name text; BEGIN
    SET LOCAL session_replication_role = replica;
    FOR name IN SELECT tablename FROM pg_tables
      WHERE schemaname = 'public' AND tablename NOT IN ('_prisma_migrations', 'BackupState', 'Installation')
    LOOP EXECUTE format('DELETE FROM %I', name); END LOOP;
    NOTIFY quorum_access;
    NOTIFY quorum_pages;
  END $$`

/** Leaves the site as it is before anyone has set it up. */
export async function removeCommunity(site: OwnSite): Promise<void> {
  await expect.poll(() => site.rows(dropJobsSql)).toEqual([])
  await site.rows(deleteAllRowsSql)

  // After a community for members only, the site opens when the notification arrives.
  await expect.poll(() => ask(`${site.url}/api/events`, '')).toBe('200')
}

/** Sends the form “Start your community” with its defaults, and signs the organizer in. */
export async function startCommunity(site: OwnSite, { name, email, api }: Someone): Promise<void> {
  const typed = { name: 'Systems Club', ownName: name, email, access: 'public' }
  const defaults = { isContact: 'on', timeZone: 'UTC', language: 'en-US' }
  const action = actionIds().get('(site)/welcome/actions.ts start') ?? ''

  expect(await act(site.url + paths.welcome(), action, '', { ...typed, ...defaults }, false)).toBe('done')
  await signInByApi(api, 'organizer')
}

import { beginImport } from '#domains/import/store'
import { createSite, lockSite, readSite, saveAccessSettings } from '#domains/site/store'
import { isMembersOnly } from '#domains/site/view'
import { defaultSite } from '#domains/site/view-default-site'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { waitForAllServers } from '#lib/auth/site-access'
import { db, runTransactionOrRollBack, type Tx } from '#lib/db/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import * as store from './store.ts'

// The export of a site for members only is written only to a site for members only. An empty site becomes one first.

const siteIsPublic = () =>
  fail(
    'conflict',
    'site-is-public',
    t(
      'This export is from a site for members only, and this site is public. Make it for members only in Site settings first, or import into a new site.',
    ),
  )

/** Reads the row, not the server's memory, since the callers hold its lock. */
const isSiteRowClosed = async (tx: Tx) => isMembersOnly((await readSite(tx)) ?? defaultSite)

/** Whether this site has to be closed for such an export. Refuses if it is public and in use. */
export async function checkSiteForMembersExport(tx: Tx = db()): Promise<Result<{ closesSite: boolean }>> {
  if (await isSiteRowClosed(tx)) return ok({ closesSite: false })

  // People count, since anyone could join the public site, and would then read the export as a member.
  const isUnused = (await store.isSiteEmpty(tx)) && (await store.hasOnlyOrganizers(tx))
  return isUnused ? ok({ closesSite: true }) : siteIsPublic()
}

/** Closes the site in a transaction of its own, and resolves once no server answers a stranger. */
export async function closeSiteBeforeImport(
  actor: Actor | null,
  timeout: number,
): Promise<Result<{ closesSite: boolean }>> {
  const work = async (tx: Tx) => {
    await beginImport(tx)
    await lockSite(tx)
    const checked = await checkSiteForMembersExport(tx)
    if (checked.ok && checked.value.closesSite) await closeSite(tx, actor)
    return checked
  }
  const closed = await runTransactionOrRollBack(work, { timeout })

  // Also if it was closed already, which may have been a moment ago.
  if (closed.ok) await waitForAllServers()
  return closed
}

async function closeSite(tx: Tx, actor: Actor | null): Promise<void> {
  await createSite(tx, { name: defaultSite.name, stage: 'empty' })
  await saveAccessSettings(tx, { access: 'members' })
  await store.outdateSettingsForms(tx)
  await recordAuditEntry(tx, actor, { act: 'settings-saved', subject: 'site' })
}

/** Refuses if someone has opened the site during the import. Call it last: its lock blocks other requests until commit. */
export async function checkSiteIsStillClosed(tx: Tx): Promise<Result<null>> {
  await lockSite(tx)
  return (await isSiteRowClosed(tx)) ? ok(null) : siteIsPublic()
}

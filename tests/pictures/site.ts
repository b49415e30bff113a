import type { Lifecycle } from '#lib/cli/command/lifecycle'
import { Refusal } from '#lib/cli/command/refusal'
import { findLibfaketime } from '#tests/commands/testing/clock'
import { Clock } from '#tests/support/sites/clock'
import { OwnSite } from '#tests/support/sites/own-site'
import { ensureProgram } from '../../lib/programs/install.mjs'

/** Another zone than the sample's, so that "Your time" is shown. Here, its events are around noon. */
export const readerTimeZone = 'Australia/Sydney'

/** A site with the sample community, its clock, and its next event. */
export type PictureSite = {
  site: OwnSite
  clock: Clock
  next: { id: string; slug: string; seriesId: string; startsAt: Date }
}

/** Starts a site with its own clock, so that no picture shows the hour at which it was taken. */
export async function openPictureSite(lifecycle: Lifecycle): Promise<PictureSite> {
  const libfaketime = await findLibfaketime()
  if (!libfaketime) throw new Refusal('The pictures need Linux and libfaketime. Install the package "faketime".')

  // On another date, the certificate of its download may not be valid.
  await ensureProgram('postgresql')

  const site = await OwnSite.prepare('pictures')
  const clock = new Clock(site, libfaketime)
  await lifecycle.open(
    async () => site,
    () => site.remove().finally(() => clock.remove()),
    30_000,
  )
  await lifecycle.open(() => clock.startDay(tomorrowMorning()))

  const [next] = await site.rows<PictureSite['next']>(
    'SELECT id, slug, "seriesId", "startsAt" FROM "Event" WHERE "startsAt" > now() ORDER BY "startsAt"',
  )
  if (!next) throw new Error('The sample community has no upcoming event.')

  return { site, clock, next }
}

/** 10 or 11 AM for the sample community. On a past day, the site's cookies could arrive expired. */
function tomorrowMorning(): Date {
  const now = new Date()
  return new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth(), now.getUTCDate() + 1, 18))
}

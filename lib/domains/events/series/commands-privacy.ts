import { readPrivacyOfEvent } from '#domains/events/commands-inherited-privacy'
import { type SeriesPrivacy, stricterSeriesPrivacyOf } from '#domains/site/rules-inherited-privacy'
import { readBoardDefaults } from '#domains/site/store'
import type { Tx } from '#lib/db/client'
import { differingPrivacyNames, type PrivacyChange, privacyChangeOf } from './rules-privacy.ts'
import { listDatePrivacy } from './store-privacy.ts'

/** The privacy that a new series starts with: the site's defaults, or that of the event `copyOf` where it is stricter. */
export async function readPrivacyOfNewSeries(tx: Tx, copyOf?: string): Promise<SeriesPrivacy> {
  const site = await readBoardDefaults(tx)
  const original = copyOf ? await readPrivacyOfEvent(tx, copyOf) : null
  return stricterSeriesPrivacyOf(original ?? site, site)
}

/** What an edit of a series does to the privacy of these dates. Empty if it changes none of the three settings. */
export async function computePrivacyChanges(
  tx: Tx,
  before: SeriesPrivacy,
  sent: Partial<SeriesPrivacy>,
  ids: readonly string[],
): Promise<PrivacyChange[]> {
  const after = { ...before, ...sent }
  if (differingPrivacyNames(before, after).length === 0) return []

  const site = await readBoardDefaults(tx)
  return (await listDatePrivacy(tx, ids)).map((date) => privacyChangeOf(date, { before, after, site }))
}

import { readPrivacyOfEvent } from '#domains/events/commands-inherited-privacy'
import { type SeriesPrivacy, stricterSeriesPrivacyOf } from '#domains/site/rules-inherited-privacy'
import { readBoardDefaults } from '#domains/site/store'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import type { Tx } from '#lib/db/client'
import { notify } from '#lib/realtime/notify-and-listen'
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

/** The caller must hold the locks of the event and its board. */
export async function saveDatePrivacy(
  tx: Tx,
  { id, privacy, given }: Pick<PrivacyChange, 'id' | 'privacy' | 'given'>,
): Promise<void> {
  const { chathamHouse, notesHidden, admission } = privacy
  await tx.event.update({ where: { id }, data: { chathamHouse, notesHidden, seriesPrivacy: given } })

  // Without a board, the site's default would decide who can join.
  if (given.admission !== 'guests') await createBoardIfMissing(tx, id, true)

  // The new version makes every process read the board again.
  await tx.board.updateMany({ where: { id }, data: { admission, version: { increment: 1 } } })
  await notify(tx, 'quorum_board', id)
}

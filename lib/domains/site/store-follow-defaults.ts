import type { Tx } from '#lib/db/client'
import { notify } from '#lib/realtime/notify-and-listen'
import { type DefaultsChange, differ, settingsAfterNewDefaults } from './rules-follow-defaults.ts'

/**
 * Lets upcoming boards without participants follow new defaults. A mere visit creates a board, and must not fix its
 * settings. The caller must hold the site's lock.
 */
export async function applyDefaultsToUnusedBoards(tx: Tx, change: DefaultsChange): Promise<void> {
  if (!differ(change.before, change.after)) return

  const boards = await tx.board.findMany({
    where: { id: { in: await lockUpcomingBoards(tx) }, stage: 'before', participants: { none: {} } },
    include: { event: { select: { chathamHouse: true, notesHidden: true } } },
  })

  for (const { id, event, ...board } of boards) {
    const settings = settingsAfterNewDefaults({ ...board, ...event }, change)
    if (!settings) continue

    const { chathamHouse, notesHidden, ...columns } = settings
    const voting = settings.earlyVoting && !settings.topicsHidden
    await tx.event.update({ where: { id }, data: { chathamHouse, notesHidden } })

    // The new version makes every process read the board again.
    await tx.board.update({ where: { id }, data: { ...columns, voting, version: { increment: 1 } } })
    await notify(tx, 'quorum_board', id)
  }
}

/** Locks upcoming events and then their boards, so that no one joins while the settings change. Returns their ids. */
async function lockUpcomingBoards(tx: Tx): Promise<string[]> {
  const events = await tx.$queryRaw<{ id: string }[]>`
    SELECT "id" FROM "Event" WHERE "overAt" > clock_timestamp() ORDER BY "id" FOR NO KEY UPDATE`
  const ids = events.map(({ id }) => id)

  await tx.$executeRaw`SELECT FROM "Board" WHERE "id" = ANY(${ids}::uuid[]) ORDER BY "id" FOR NO KEY UPDATE`
  return ids
}

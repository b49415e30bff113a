import type { Tx } from '#lib/db/client'
import { notify } from '#lib/realtime/notify-and-listen'
import { type DefaultsChange, differ, isLessPrivateAfter, settingsAfterNewDefaults } from './rules-follow-defaults.ts'
import { createBoardIfMissing } from './store-create-board.ts'

/**
 * Lets upcoming boards without participants follow new defaults. A mere visit creates a board, and must not fix its
 * settings. The caller must hold the site's lock, and save the new defaults afterward.
 */
export async function applyDefaultsToUnusedBoards(tx: Tx, change: DefaultsChange): Promise<void> {
  if (!differ(change.before, change.after)) return

  const upcomingIds = await lockUpcomingBoards(tx)
  if (isLessPrivateAfter(change)) await createBoardsOfPublishedEvents(tx)

  const boards = await tx.board.findMany({
    where: { id: { in: upcomingIds }, stage: 'before', participants: { none: {} } },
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

/** Gives them the old defaults, as an earlier visit would have. People can still join for a day after an event. */
async function createBoardsOfPublishedEvents(tx: Tx): Promise<void> {
  const events = await tx.$queryRaw<{ id: string }[]>`
    SELECT e."id" FROM "Event" e WHERE event_is_public(e) AND e."overAt" > clock_timestamp() - interval '1 day' ORDER BY e."id"`

  for (const { id } of events) await createBoardIfMissing(tx, id, false)
}

/** Locks upcoming events and then their boards, so that no one joins while the settings change. Returns their ids. */
async function lockUpcomingBoards(tx: Tx): Promise<string[]> {
  const events = await tx.$queryRaw<{ id: string }[]>`
    SELECT "id" FROM "Event" WHERE "overAt" > clock_timestamp() ORDER BY "id" FOR NO KEY UPDATE`
  const ids = events.map(({ id }) => id)

  await tx.$executeRaw`SELECT FROM "Board" WHERE "id" = ANY(${ids}::uuid[]) ORDER BY "id" FOR NO KEY UPDATE`
  return ids
}

import type { Id, Privacy } from '#domains/board/model/state'
import { commandHashOf } from '#domains/board/write/board-change-request'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import { lockEvent } from '#domains/events/store'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { db, type Tx } from '#lib/db/client'
import { newId } from '#lib/ids'

/** An event's privacy settings. Returns the strictest ones if the event was just deleted. */
export async function readPrivacy(tx: Tx, id: Id): Promise<Privacy> {
  const strictest = { notesHidden: true, chathamHouse: true } as const
  return (await tx.event.findUnique({ where: { id }, select: strictest })) ?? strictest
}

/** An event's privacy settings: the Chatham House Rule, and who may read its board's notes. Anyone may read them. */
export function getPrivacy(eventId: Id): Promise<Privacy> {
  return readPrivacy(db(), eventId)
}

/**
 * Changes an event's privacy settings, even if its board is closed, and returns whether they changed. It runs a board
 * command, so that connected clients get the change at once. The caller checks permissions.
 */
export async function setPrivacy(tx: Tx, eventId: Id, settings: Partial<Privacy>): Promise<boolean> {
  const before = await readPrivacy(tx, eventId)
  const after = { ...before, ...settings }
  if (after.notesHidden === before.notesHidden && after.chathamHouse === before.chathamHouse) return false
  await lockEvent(tx, eventId)
  await createBoardIfMissing(tx, eventId, true)
  const command = { type: 'set-privacy', id: newId(), settings } as const
  await runCommandsOnLockedBoard(tx, eventId, [], (batch) => batch.system(command, commandHashOf(command), null))
  return true
}

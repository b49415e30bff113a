import { type InheritedPrivacy, stricterPrivacyOf } from '#domains/site/rules-inherited-privacy'
import { readBoardDefaults } from '#domains/site/store'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import type { Tx } from '#lib/db/client'

/** The privacy that a copy of an event inherits. Null if there is no such event. */
export async function readPrivacyOfEvent(tx: Tx, id: string): Promise<InheritedPrivacy | null> {
  const select = { chathamHouse: true, notesHidden: true, board: true } as const
  const found = await tx.event.findUnique({ where: { id }, select })
  if (!found) return null

  const { board, ...event } = found
  return { ...(board ?? (await readBoardDefaults(tx))), ...event }
}

/** Makes an event that this transaction has created at least as private as `inherited`. */
export async function inheritPrivacy(tx: Tx, id: string, inherited: InheritedPrivacy | null): Promise<void> {
  const initial = inherited && (await readPrivacyOfEvent(tx, id))
  if (!inherited || !initial) return

  const { chathamHouse, notesHidden, ...ofBoard } = stricterPrivacyOf(inherited, initial)
  if (differsFrom(initial, { chathamHouse, notesHidden }))
    await tx.event.update({ where: { id }, data: { chathamHouse, notesHidden } })

  // An event follows the site's defaults until it has a board, so it gets one only if it needs one.
  if (!differsFrom(initial, ofBoard)) return
  await createBoardIfMissing(tx, id, true)
  await tx.board.update({ where: { id }, data: { ...ofBoard, ...(ofBoard.topicsHidden && { voting: false }) } })
}

function differsFrom(privacy: InheritedPrivacy, changes: Partial<InheritedPrivacy>): boolean {
  return Object.entries(changes).some(([name, value]) => privacy[name as keyof InheritedPrivacy] !== value)
}

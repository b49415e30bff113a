import type { RefusalCode } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board } from '#domains/board/model/state'
import { type Attendee, isOfTheRoom, readsPrivateNotes, seesNotes, viewKind } from './policy.ts'
import type { Situation } from './rule-input-types.ts'

// What only the readers of a board's notes may do.

const WRITES_NOTE: readonly BoardCommand['type'][] = ['add-line', 'edit-line', 'set-takeaway', 'add-topic-takeaway']

export function checkWritesNote({ notesWithheld }: Situation, { type }: BoardCommand): RefusalCode | null {
  return notesWithheld && WRITES_NOTE.includes(type) ? 'onlooker' : null
}

/** The `notesWithheld` of a sender's view. If their command `attends`, it counts as taking part already. */
export function areNotesWithheld(board: Board, sender: Attendee & { moderator: boolean }, attends: boolean): boolean {
  const participant = attends ? { removedAt: null, ...sender.participant, attended: true } : sender.participant
  return !seesNotes(board, viewKind(board, { ...sender, participant }))
}

/** A moderator also reads hidden notes, and restores removed ones, so any note bars an onlooker from taking over. */
export function opensNotesToOnlooker({ settings, lines }: Board, { type }: BoardCommand, sender: Attendee): boolean {
  if (type === 'let-in') return !readsPrivateNotes(sender)

  return type === 'take-over' && settings.notesHidden && lines.size > 0 && !isOfTheRoom(sender)
}

import type { RefusalCode } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import type { Situation } from './rule-input-types.ts'
import { checkControlsTable, findTableDiscussingTopic, staleCommandRefusal } from './tables.ts'

type CommandOf<T extends BoardCommand['type']> = Extract<BoardCommand, { type: T }>

/** A null `participantId` clears the speaker. */
export function checkCallOnSpeaker(
  situation: Situation,
  { topicId, participantId }: CommandOf<'call-on'>,
): RefusalCode | null {
  const table = findTableDiscussingTopic(situation, topicId)
  if (!table) return staleCommandRefusal(situation)
  const refused = checkControlsTable(situation, table)
  if (refused || participantId === null) return refused
  const person = situation.person(participantId)
  if (!person) return 'no-such-participant'
  return (person.table ?? 1) === table ? null : 'sits-elsewhere'
}

/** Some of those whom the sender saw may have left since. */
export function checkLetInOrTurnDown(
  situation: Situation,
  command: CommandOf<'let-in' | 'turn-down'>,
): RefusalCode | null {
  if ('evenIfTurnedDown' in command && !situation.me?.moderator) return 'not-moderator'

  return command.participantIds.some((id) => situation.person(id)) ? null : 'no-such-participant'
}

export function checkRemoveParticipant(situation: Situation, id: Id): RefusalCode | null {
  const person = situation.person(id)
  if (!person) return 'no-such-participant'
  if (person.moderates && situation.me?.deputy) return 'not-for-deputies'
  return person.mine ? 'not-yourself' : null
}

export function checkMakeModerator(situation: Situation, id: Id): RefusalCode | null {
  if (situation.me?.deputy) return 'not-for-deputies'
  const person = situation.person(id)
  if (!person) return 'no-such-participant'
  if (person.guest) return 'guests-do-not-moderate'
  return person.moderates ? 'moderates-already' : null
}

export function checkRevokeModeratorRole(situation: Situation, id: Id): RefusalCode | null {
  if (situation.me?.deputy) return 'not-for-deputies'
  const person = situation.person(id)
  if (!person) return 'no-such-participant'
  return person.moderates ? null : 'does-not-moderate'
}

/**
 * Participants raise and lower their own hand. Moderators, and in a split room the people at the table, may also do it
 * for others, who may have no device.
 */
export function checkRaiseOrLowerHand(
  situation: Situation,
  { type, topicId, participantId }: CommandOf<'raise-hand' | 'lower-hand'>,
): RefusalCode | null {
  const up = type === 'raise-hand'
  const table = findTableDiscussingTopic(situation, topicId)
  if (!table) return staleCommandRefusal(situation)
  const person = situation.person(participantId)
  if (!person) return 'no-such-participant'
  const refused = person.mine ? null : checkControlsTable(situation, table)
  if (refused) return refused
  if ((person.table ?? 1) !== table) return person.mine ? 'other-table' : 'sits-elsewhere'
  if (person.handUp === up) return up ? 'hand-is-up' : 'hand-is-down'
  return null
}

import type { Board, Id } from '#domains/board/model/state'

/**
 * The 7 in “3 of 7 done”: the people of `room`, and during voting also those who were done and have left. Under the
 * Chatham House Rule, it leaves out those who never opened the board, as the list of people does.
 */
export function countPeopleInRoom({ participants, settings, phase }: Board, room: ReadonlySet<Id>): number {
  let count = 0
  for (const { id, removedAt, listed, done } of participants.values()) {
    const mayBeCounted = removedAt === null && (listed || !settings.chathamHouse)
    if (mayBeCounted && (room.has(id) || (done && phase === 'voting'))) count += 1
  }
  return count
}

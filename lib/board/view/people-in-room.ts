import type { Board, Id } from '#lib/board/model/state'
import { countPeopleInVoting } from '#lib/board/rules/room'

/** How many people votes wait for. Someone who was done voting and has left counts only until voting ends. */
export function countPeopleInRoom(board: Board, room: ReadonlySet<Id>): number {
  if (board.phase === 'voting') return countPeopleInVoting(board, room)

  const participants = new Map([...board.participants].filter(([id]) => room.has(id)))
  return countPeopleInVoting({ ...board, participants }, room)
}

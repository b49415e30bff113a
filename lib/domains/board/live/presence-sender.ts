import { MODERATOR_AWAY_MS, MODERATOR_LONG_AWAY_MS } from '#domains/board/decide/people'
import type { Board, Id } from '#domains/board/model/state'
import { countPeopleInRoom } from '#domains/board/rules/room'
import type { Presence } from '#domains/board/write/presence-tracker'
import type { CachedBoard } from './cached-board.ts'
import { isModerator } from './reader.ts'
import type { RoomReaders } from './room-readers.ts'
import { encodeFrame } from './server-sent-events.ts'
import { SingleTimer } from './single-timer.ts'

const presenceDelayMs = 1_000

/** Sends a room's `presence` frames: how many people are there, and whether the moderators are away. */
export class PresenceSender {
  readonly #live: CachedBoard
  readonly #readers: RoomReaders
  readonly #presence: Presence
  readonly #timer = new SingleTimer()
  #present = 0
  /** Null until the hub has read it. Until then, browsers keep the number that came with their page. */
  #idsInRoom: ReadonlySet<Id> | null = null
  #inRoom: number | null = null
  #away = false
  #longAway = false

  constructor(live: CachedBoard, readers: RoomReaders, presence: Presence) {
    this.#live = live
    this.#readers = readers
    this.#presence = presence
  }

  noteWhoIsInRoom(ids: readonly Id[]): void {
    this.#idsInRoom = new Set(ids)
    this.recount()
  }

  /** Counts who is connected and who is in the room, and sends the numbers if they changed. */
  recount(): void {
    const { board } = this.#live
    if (board && this.#updateCounts(board)) this.#sendSoon()
  }

  /**
   * Updates the notice that no moderator is connected. `awayMs` is the time since one was connected to any process, or
   * null before the meeting. A moderator with a stream in this room always counts as connected.
   */
  noteModeratorAway(awayMs: number | null): void {
    const away = awayMs !== null && awayMs >= MODERATOR_AWAY_MS && !this.#readers.keys().some(isModerator)
    const longAway = away && awayMs >= MODERATOR_LONG_AWAY_MS
    if (away === this.#away && longAway === this.#longAway) return

    this.#away = away
    this.#longAway = longAway
    this.#sendSoon()
  }

  send(): void {
    const { board } = this.#live
    if (board) this.#updateCounts(board)
    this.#readers.broadcast(this.frame())
  }

  frame(): Uint8Array {
    const { meeting } = this.#live
    return encodeFrame('presence', {
      present: this.#present,
      ...(this.#inRoom !== null && { inRoom: this.#inRoom }),
      away: this.#away,
      ...(this.#longAway && { longAway: true }),
      ...(meeting && { meeting }),
    })
  }

  close(): void {
    this.#timer.clear()
    this.#presence.forget(this.#live.boardId)
  }

  #sendSoon(): void {
    this.#timer.set(presenceDelayMs, () => this.send())
  }

  #updateCounts(board: Board): boolean {
    const connected = this.#presence.connected(this.#live.boardId)
    const present = [...connected].filter((id) => board.participants.get(id)?.removedAt === null).length
    const inRoom = this.#idsInRoom && countPeopleInRoom(board, this.#idsInRoom.union(connected))

    const differs = present !== this.#present || inRoom !== this.#inRoom
    this.#present = present
    this.#inRoom = inRoom
    return differs
  }
}

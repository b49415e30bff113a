import { serverNow } from '#domains/board/context/server-time'
import { occasionOf } from '#domains/board/rules/meeting-time'
import { countOpenStreams } from '#lib/realtime/open-stream-registry'
import type { CachedBoard } from './cached-board.ts'
import type { Reader } from './reader.ts'
import type { RoomReaders } from './room-readers.ts'
import { encodeFrame, meetingHeartbeatMs } from './server-sent-events.ts'

/** If this process stalls, all its clients reconnect. They are told to spread their attempts to this many a second. */
const reconnectsPerSecond = 200

/** Sends the fast heartbeat during a meeting, so that clients soon notice a stalled stream. */
export class PulseSender {
  readonly #live: CachedBoard
  readonly #readers: RoomReaders
  #pulsing = false

  constructor(live: CachedBoard, readers: RoomReaders) {
    this.#live = live
    this.#readers = readers
  }

  /** Tells a new reader to expect heartbeats, if people are meeting. */
  begin(reader: Reader): void {
    if (this.#isMeetingInProgress()) reader.begin(this.#frame(true))
  }

  /** After the meeting, one last heartbeat tells clients not to expect more. */
  send(): void {
    const isMeeting = this.#isMeetingInProgress()
    if (isMeeting || this.#pulsing) this.#readers.broadcast(this.#frame(isMeeting))
  }

  /** True if the board is open, and it is in the discussion phase or it is the meeting's time. */
  #isMeetingInProgress(): boolean {
    const { board, meeting, status } = this.#live
    if (!board || board.stage === 'closed' || status === 'cancelled') return false
    if (board.phase === 'discussing') return true
    return meeting !== null && occasionOf(board, meeting, serverNow()) !== null
  }

  #frame(continues: boolean): Uint8Array {
    this.#pulsing = continues
    const spreadMs = Math.round((countOpenStreams() * 1_000) / reconnectsPerSecond)
    return encodeFrame('pulse', { nextMs: continues ? meetingHeartbeatMs : null, spreadMs })
  }
}

import { log } from '#lib/log'
import type { CachedBoard } from './cached-board.ts'
import type { RoomReaders } from './room-readers.ts'
import { SingleTimer } from './single-timer.ts'

/**
 * How long to wait after a Postgres NOTIFY before reloading the board, in ms. If this process made the change, the new
 * state arrives directly within that time, and the reload is skipped.
 */
const readDelayMs = 5
const retryMs = 1_000

/** Reloads a room's outdated board, and tries again after a failure. If the board is gone, its streams end. */
export class BoardReloader {
  readonly #live: CachedBoard
  readonly #readers: RoomReaders
  readonly #timer = new SingleTimer()

  constructor(live: CachedBoard, readers: RoomReaders) {
    this.#live = live
    this.#readers = readers
  }

  reloadSoonIfStale(): void {
    if (this.#live.isStale) this.#timer.set(readDelayMs, () => this.#reloadIfStale())
  }

  close(): void {
    this.#timer.clear()
  }

  #reloadIfStale(): void {
    if (!this.#live.isStale) return

    this.#live.ready().then(
      (board) => {
        if (!board) for (const reader of [...this.#readers.keys()]) this.#readers.dismiss(reader, 'gone')
      },
      (error: unknown) => {
        log().warn({ err: error, boardId: this.#live.boardId }, 'could not read a board, trying again')
        // Without readers there is no retry: the next reader loads the board anyway, and the room may be closed by now.
        if (this.#readers.size > 0) this.#timer.set(retryMs, () => this.#reloadIfStale())
      },
    )
  }
}

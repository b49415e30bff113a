import { serverNow } from '#domains/board/context/server-time'
import { type Board, type Id, type Meeting, meetingHasEnded } from '#domains/board/model/state'
import { readBoard } from '#domains/board/store/read'
import type { EventStatus } from '#domains/events/rules-status'
import { boardDb } from '#lib/db/client'

/** The latest state of a board in this process, and whether it may be outdated. Concurrent requests share one read. */
export class CachedBoard {
  readonly boardId: Id
  board: Board | null = null
  status: EventStatus = 'published'
  meeting: Meeting | null = null
  revision = 0
  readonly #onState: (board: Board) => void
  readonly #onStatus: (status: EventStatus) => void
  readonly #onMeeting: () => void
  #latestKnownVersion = 0
  #stale = true
  #reading: Promise<void> | null = null

  /**
   * @param onState - called with each later state
   * @param onStatus - called when the event was canceled, restored, published or withdrawn
   * @param onMeeting - called when the event's title or time changed, or the state of its notes
   */
  constructor(
    boardId: Id,
    onState: (board: Board) => void,
    onStatus: (status: EventStatus) => void,
    onMeeting: () => void = () => undefined,
  ) {
    this.boardId = boardId
    this.#onState = onState
    this.#onStatus = onStatus
    this.#onMeeting = onMeeting
  }

  /** Whether the database has, or may have, a newer state. */
  get isStale(): boolean {
    return this.#stale || this.board === null || this.board.version < this.#latestKnownVersion
  }

  /** Whether the meeting has ended. True until the event is loaded, since that gives viewers less access. */
  hasEnded(): boolean {
    return this.meeting === null || meetingHasEnded(this.meeting, serverNow())
  }

  /** Records that the database has this version. Null marks the cached board as stale, after missed notifications. */
  noteVersion(version: number | null): void {
    if (version === null) this.#stale = true
    else this.#latestKnownVersion = Math.max(this.#latestKnownVersion, version)
  }

  /** Stores a committed state, unless the known state is at least as new. */
  accept(board: Board): void {
    if (this.board && board.version <= this.board.version) return
    this.board = board
    this.#onState(board)
  }

  /**
   * Returns the board, after reloading it if the cached state may be outdated. Null if there is no such board. Rejects
   * if the database is unreachable.
   * @param seen - the version that a client got from another process, whose notification may not have arrived yet
   */
  async ready(seen = 0): Promise<Board | null> {
    const isOutdated = () => this.isStale || (this.board?.version ?? 0) < seen
    // If a notification arrives during the read, reads again, up to three times.
    for (let tries = 0; isOutdated() && tries < 3; tries++) {
      this.#reading ??= this.#read().finally(() => {
        this.#reading = null
      })
      await this.#reading
      if (this.board === null) return null
    }
    return this.board
  }

  async #read(): Promise<void> {
    this.#stale = false
    try {
      const found = await readBoard(boardDb(), this.boardId)
      if (!found) this.board = null
      else {
        const before = this.status
        this.status = found.status
        this.accept(found.board)
        if (before !== found.status) this.#onStatus(found.status)
        const known = this.meeting
        this.meeting = found.meeting
        this.revision = found.revision
        if (known && JSON.stringify(known) !== JSON.stringify(found.meeting)) this.#onMeeting()
      }
    } catch (error) {
      this.#stale = true
      throw error
    }
  }
}

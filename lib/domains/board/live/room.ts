import type { Board, Id } from '#domains/board/model/state'
import type { StreamPosition } from '#domains/board/view/stream-position'
import type { Presence } from '#domains/board/write/presence-tracker'
import { endActingModeratorRole, hideEarlyVotesIfDue, scheduleNextTimer } from '#domains/board/write/timers'
import { maySeeEvent } from '#domains/events/policy'
import { log } from '#lib/log'
import { BoardReloader } from './board-reloader.ts'
import { CachedBoard } from './cached-board.ts'
import { PresenceSender } from './presence-sender.ts'
import { PulseSender } from './pulse-sender.ts'
import { isModerator, Reader, type Sink, type Viewer, viewerAccessOf } from './reader.ts'
import { RoomReaders } from './room-readers.ts'
import type { StreamEndReason } from './server-sent-events.ts'
import { ViewSender } from './view-sender.ts'

/** Streams one board to the clients (`Reader`) that are connected to this process. Each kind of frame has its sender. */
export class Room {
  readonly live: CachedBoard
  readonly readers: RoomReaders
  readonly #views: ViewSender
  readonly #presenceSender: PresenceSender
  readonly #pulse: PulseSender
  readonly #reloader: BoardReloader
  #wasOver = false
  #clearBoardTimer: () => void = () => undefined

  constructor(boardId: Id, presence: Presence) {
    this.live = new CachedBoard(
      boardId,
      (board) => this.#onState(board),
      (status) => this.#views.sendSnapshots(status),
      () => this.#presenceSender.send(),
    )
    this.readers = new RoomReaders(boardId, presence, () => this.#clearBoardTimer())

    this.#views = new ViewSender(this.live, this.readers, {
      onAccessChecked: (reader, board) => this.#handleModeratorReturn(reader, board),
      onFullFlush: () => this.#presenceSender.recount(),
    })
    this.#presenceSender = new PresenceSender(this.live, this.readers, presence)
    this.#pulse = new PulseSender(this.live, this.readers)
    this.#reloader = new BoardReloader(this.live, this.readers)
  }

  /** Adds a client, and sends it the changes since `position` or the whole view. Await `live.ready()` first. */
  enter(viewer: Viewer, sink: Sink, position: StreamPosition | null): Reader {
    const { board } = this.live
    if (!board) throw new Error('The board must be read before a reader can enter.')

    const reader = new Reader(viewer, viewerAccessOf(board, viewer, this.live.hasEnded()), sink)
    this.#views.begin(reader, board, position)
    if (this.readers.size === 0) this.#scheduleBoardTimer(board)

    this.readers.add(reader)
    this.#presenceSender.recount()
    this.#handleModeratorReturn(reader, board)

    reader.begin(this.#presenceSender.frame())
    this.#pulse.begin(reader)

    this.#reloader.reloadSoonIfStale()
    return reader
  }

  /**
   * Whether a viewer may read this board: only organizers may read a draft's. Reloads the event's status before
   * refusing, since the notification that it was published may not have arrived yet.
   */
  async mayRead(organizer: boolean): Promise<boolean> {
    if (maySeeEvent({ organizer }, this.live)) return true

    this.live.noteVersion(null)
    await this.live.ready()
    return maySeeEvent({ organizer }, this.live)
  }

  leave(reader: Reader): void {
    this.readers.remove(reader)
  }

  dismiss(reader: Reader, reason: StreamEndReason): void {
    this.readers.dismiss(reader, reason)
  }

  /**
   * Records that the database has this version, and schedules a reload; null means that notifications may have been
   * missed. If no client is connected, the reload waits until one connects.
   */
  noteVersion(version: number | null): void {
    this.live.noteVersion(version)
    if (this.readers.size > 0) this.#reloader.reloadSoonIfStale()
  }

  /** Updates the readers' access after sessions or roles have changed. */
  refreshAccess(): void {
    this.#views.refreshAccess()
  }

  /** Updates the readers' access if the meeting has ended since the last call, or has resumed. */
  refreshAccessIfEnded(): void {
    const over = this.live.hasEnded()
    if (over !== this.#wasOver) this.refreshAccess()
    this.#wasOver = over
  }

  noteWhoIsInRoom(ids: readonly Id[]): void {
    this.#presenceSender.noteWhoIsInRoom(ids)
  }

  noteModeratorAway(awayMs: number | null): void {
    this.#presenceSender.noteModeratorAway(awayMs)
  }

  hideEarlyVotesIfStarted(): void {
    const { boardId, board, meeting } = this.live
    if (!board || !meeting) return
    hideEarlyVotesIfDue(boardId, board, meeting).catch((error: unknown) =>
      log().warn({ err: error, boardId }, 'could not hide the early votes of a board'),
    )
  }

  broadcast(bytes: Uint8Array): void {
    this.readers.broadcast(bytes)
  }

  pulse(): void {
    this.#pulse.send()
  }

  /** Stops all timers. There must be no readers left. */
  close(): void {
    this.#clearBoardTimer()
    this.#views.close()
    this.#reloader.close()
    this.#presenceSender.close()
  }

  /** If this client is a moderator, ends the acting moderator's role and clears the "no moderator" notice. */
  #handleModeratorReturn(reader: Reader, board: Board): void {
    if (!isModerator(reader)) return
    this.noteModeratorAway(0)
    const { deputy } = board
    if (deputy && deputy.id !== reader.access.participant?.id) endActingModeratorRole(this.live.boardId, deputy)
  }

  #onState(board: Board): void {
    this.#clearBoardTimer()
    if (this.readers.size === 0) return

    this.#scheduleBoardTimer(board)
    this.#views.flushSoon()
  }

  #scheduleBoardTimer(board: Board): void {
    this.#clearBoardTimer = scheduleNextTimer(this.live.boardId, board)
  }
}

import { serverNow } from '#domains/board/context/server-time'
import { diffMaps } from '#domains/board/model/immutable-maps'
import type { Board, Id } from '#domains/board/model/state'
import type { ViewKind } from '#domains/board/rules/policy'
import type { StreamPosition } from '#domains/board/view/stream-position'
import { maySeeEvent } from '#domains/events/policy'
import type { EventStatus } from '#domains/events/rules-status'
import { siteLanguage } from '#lib/language'
import type { CachedBoard } from './cached-board.ts'
import { type Reader, viewerAccessOf } from './reader.ts'
import type { RoomReaders } from './room-readers.ts'
import { encodeFrame, patchDelayMs } from './server-sent-events.ts'
import { SingleTimer } from './single-timer.ts'
import { Channel } from './view-patch-channel.ts'

type Listeners = {
  /** Called for each reader who is still connected after their access was recomputed. */
  onAccessChecked(reader: Reader, board: Board): void
  /** Called after a flush in which more than votes may have changed. */
  onFullFlush(): void
}

/** Sends each reader of a room their view of the board: first what they lack, then the changes in batches. */
export class ViewSender {
  readonly #live: CachedBoard
  readonly #readers: RoomReaders
  readonly #listeners: Listeners
  readonly #channels = new Map<ViewKind, Channel>()
  readonly #flushTimer = new SingleTimer()
  #language = siteLanguage()
  #nextFlushAt = 0
  #flushedVersion = 0
  /** The board as last sent. Null if the next flush must recompute every client's access and private view. */
  #lastSent: Board | null = null

  constructor(live: CachedBoard, readers: RoomReaders, listeners: Listeners) {
    this.#live = live
    this.#readers = readers
    this.#listeners = listeners
  }

  /** Sends a new reader the changes since `position` or the whole view. Call it before the reader is added. */
  begin(reader: Reader, board: Board, position: StreamPosition | null): void {
    this.#followLanguage()

    const sentVersion = this.#channels.get(reader.access.kind)?.version ?? board.version
    // If the client saw a newer version on another server, flush pending changes first, or it would get an older view.
    if (position && position.version > sentVersion && this.#flushTimer.isSet) this.#flush()

    const channel = this.#channel(reader.access.kind, board)
    reader.begin(encodeFrame('beat', { now: serverNow() }))
    // A stream position doesn't say whether the event was canceled, so a canceled event always gets a full snapshot.
    const resumes = position?.kind === channel.kind && this.#live.status !== 'cancelled'
    const missed = resumes ? channel.since(position.version) : null
    for (const bytes of missed ?? [channel.snapshot()]) reader.begin(bytes)

    const me = reader.privateViewFrame(this.#live.boardId, board)
    if (me) reader.begin(me)

    this.#lastSent = null
    if (this.#readers.size === 0) this.#flushedVersion = board.version
  }

  /** Schedules sending the changes. The first change is sent at once; later ones are batched (`patchDelayMs`). */
  flushSoon(): void {
    const waitMs = Math.max(0, this.#nextFlushAt - performance.now())
    this.#flushTimer.set(waitMs, () => this.#flush())

    // Sends before the command's answer is written, so that other screens needn't wait. The timer marks it as pending.
    if (waitMs === 0) queueMicrotask(() => this.#flushTimer.isSet && this.#flush())
  }

  /** Schedules a flush that recomputes every reader's access. */
  refreshAccess(): void {
    this.#lastSent = null
    this.flushSoon()
  }

  /**
   * Sends all readers a new snapshot, as is needed when the event's status changes: canceling changes the view but not
   * its version. If the event is now a draft, everyone but organizers is disconnected.
   */
  sendSnapshots(status: EventStatus): void {
    this.#channels.clear()

    const { board } = this.#live
    for (const reader of [...this.#readers.keys()]) {
      if (!maySeeEvent(reader.viewer.who, { status })) this.#readers.dismiss(reader, 'gone')
      else if (board && !reader.send(this.#channel(reader.access.kind, board).snapshot())) this.#readers.remove(reader)
    }
  }

  close(): void {
    this.#flushTimer.clear()
  }

  #flush(): void {
    this.#flushTimer.clear()

    const { board } = this.#live
    if (!board) return

    const began = performance.now()
    const patches = new Map<ViewKind, Uint8Array | null>()
    for (const reader of this.#readers.keys()) {
      const { kind } = reader.access
      if (!patches.has(kind)) patches.set(kind, this.#channels.get(kind)?.advance(board) ?? null)
    }

    const voters = this.#lastSent && changedVotersOf(this.#lastSent, board)
    this.#lastSent = board
    for (const reader of [...this.#readers.keys()]) {
      const { kind, participant } = reader.access
      const patch = patches.get(kind)
      if (!voters || (participant && voters.has(participant.id))) this.#sendTo(reader, board, patches)
      else if (patch && !reader.send(patch)) this.#readers.remove(reader)
    }
    if (!voters) this.#listeners.onFullFlush()

    const delayMs = patchDelayMs(this.#readers.size, board.version - this.#flushedVersion)
    this.#flushedVersion = board.version
    // Pause at least as long as this flush took, so that flushing uses at most half of the process's time.
    this.#nextFlushAt = began + Math.max(delayMs, 2 * (performance.now() - began))
  }

  #sendTo(reader: Reader, board: Board, patches: ReadonlyMap<ViewKind, Uint8Array | null>): void {
    const before = reader.access
    reader.access = viewerAccessOf(board, reader.viewer, this.#live.hasEnded())
    const { kind, participant } = reader.access

    if (before.participant) {
      // The reader's participant changes if a guest signs in elsewhere. End the stream, so it reconnects with new
      // cookies.
      if (participant?.id !== before.participant.id) this.#readers.dismiss(reader, 'changed')
      else if (participant.removedAt !== null && before.participant.removedAt === null)
        this.#readers.dismiss(reader, 'removed')
    } else if (participant) this.#readers.add(reader)
    if (!this.#readers.has(reader)) return

    const bytes = kind === before.kind ? patches.get(kind) : this.#channel(kind, board).snapshot()
    const sent = !bytes || reader.send(bytes)
    const me = sent ? reader.privateViewFrame(this.#live.boardId, board) : null
    if (!sent || (me && !reader.send(me))) this.#readers.remove(reader)
    else this.#listeners.onAccessChecked(reader, board)
  }

  /** Replaces the channels after the site's language changed, since views hold texts such as "Someone". */
  #followLanguage(): void {
    if (this.#language === siteLanguage()) return

    this.#language = siteLanguage()
    if (this.#flushTimer.isSet) this.#flush()
    this.sendSnapshots(this.#live.status)
  }

  /** The channel for this kind of view, updated to `board` unless a scheduled flush will do that for its readers. */
  #channel(kind: ViewKind, board: Board): Channel {
    const channel = this.#channels.get(kind) ?? new Channel(kind, board, this.#live.status === 'cancelled')
    this.#channels.set(kind, channel)

    const isRead = () => this.#readers.keys().some(({ access }) => access.kind === kind)
    if (!this.#flushTimer.isSet || !isRead()) channel.advance(board)
    return channel
  }
}

/**
 * The participants whose votes differ between two boards, or null if anything besides votes differs. After a vote, only
 * the voter's private view needs recomputing, and no one's access changes.
 */
function changedVotersOf(before: Board, after: Board): ReadonlySet<Id> | null {
  const voted: Board = { ...before, version: after.version, lastAt: after.lastAt, ballots: after.ballots }
  if ((Object.keys(after) as (keyof Board)[]).some((key) => voted[key] !== after[key])) return null

  const { put, gone } = diffMaps(before.ballots, after.ballots)
  return new Set([...put.map(([id]) => id), ...gone])
}

import { serverNow } from '#domains/board/context/server-time'
import { MODERATOR_AWAY_MS, MODERATOR_LONG_AWAY_MS } from '#domains/board/decide/people'
import { diffMaps } from '#domains/board/model/immutable-maps'
import { type Board, type Id, meetingHasEnded } from '#domains/board/model/state'
import { occasionOf } from '#domains/board/rules/meeting-time'
import type { ViewKind } from '#domains/board/rules/policy'
import { countPeopleInRoom } from '#domains/board/rules/room'
import type { StreamPosition } from '#domains/board/view/stream-position'
import type { Presence } from '#domains/board/write/presence-tracker'
import { endActingModeratorRole, hideEarlyVotesIfDue, scheduleNextTimer } from '#domains/board/write/timers'
import { maySeeEvent } from '#domains/events/policy'
import type { EventStatus } from '#domains/events/rules-status'
import { siteLanguage } from '#lib/language'
import { log } from '#lib/log'
import { countOpenStreams } from '#lib/realtime/open-stream-registry'
import { CachedBoard } from './cached-board.ts'
import { isModerator, Reader, type Sink, type Viewer, viewerAccessOf } from './reader.ts'
import {
  encodeFrame,
  type Frames,
  meetingHeartbeatMs,
  patchDelayMs,
  type StreamEndReason,
} from './server-sent-events.ts'
import { Channel } from './view-patch-channel.ts'

/**
 * How long to wait after a Postgres NOTIFY before reloading the board, in ms. If this process made the change, the new
 * state arrives directly within that time, and the reload is skipped.
 */
const readDelayMs = 5
const retryMs = 1_000
const presenceDelayMs = 1_000
/** If this process stalls, all its clients reconnect. They are told to spread their attempts to this many a second. */
const reconnectsPerSecond = 200

type Timer = 'flush' | 'read' | 'count'

/** Streams one board to the clients (`Reader`) that are connected to this process. */
export class Room {
  readonly live: CachedBoard
  readonly readers = new Map<Reader, { depart: () => void }>()
  readonly #presence: Presence
  readonly #channels = new Map<ViewKind, Channel>()
  #language = siteLanguage()
  readonly #timers = new Map<Timer, NodeJS.Timeout>()
  #nextFlushAt = 0
  #flushedVersion = 0
  #pulsing = false
  #wasOver = false
  /** The board as last sent. Null if the next flush must recompute every client's access and private view. */
  #lastSent: Board | null = null
  #clearTimers: () => void = () => undefined
  #present = 0
  /** Null until the hub has read it. Until then, browsers keep the number that came with their page. */
  #idsInRoom: ReadonlySet<Id> | null = null
  #inRoom: number | null = null
  #away = false
  #longAway = false

  constructor(boardId: Id, presence: Presence) {
    this.live = new CachedBoard(
      boardId,
      (board) => this.#onState(board),
      (status) => this.#onStatus(status),
      () => this.#sendPresence(),
    )
    this.#presence = presence
  }

  /** Adds a client, and sends it the changes since `position` or the whole view. Await `live.ready()` first. */
  enter(viewer: Viewer, sink: Sink, position: StreamPosition | null): Reader {
    const { board } = this.live
    if (!board) throw new Error('The board must be read before a reader can enter.')

    this.#followLanguage()
    const reader = new Reader(viewer, viewerAccessOf(board, viewer, this.#hasEnded()), sink)

    const sentVersion = this.#channels.get(reader.access.kind)?.version ?? board.version
    // If the client saw a newer version on another server, flush pending changes first, or it would get an older view.
    if (position && position.version > sentVersion && this.#timers.has('flush')) this.#flush()

    const channel = this.#channel(reader.access.kind, board)
    reader.begin(encodeFrame('beat', { now: serverNow() }))
    // A stream position doesn't say whether the event was canceled, so a canceled event always gets a full snapshot.
    const resumes = position?.kind === channel.kind && this.live.status !== 'cancelled'
    const missed = resumes ? channel.since(position.version) : null
    for (const bytes of missed ?? [channel.snapshot()]) reader.begin(bytes)

    const me = reader.privateViewFrame(this.live.boardId, board)
    if (me) reader.begin(me)

    this.#lastSent = null
    if (this.readers.size === 0) {
      this.#flushedVersion = board.version
      this.#scheduleTimers(board)
    }

    this.readers.set(reader, { depart: this.#trackPresence(reader) })
    if (this.#updateCounts(board)) this.#scheduleOnce('count', presenceDelayMs, () => this.#sendPresence())
    this.#handleModeratorReturn(reader, board)

    reader.begin(encodeFrame('presence', this.#presenceNow()))
    if (this.#isMeetingInProgress()) reader.begin(this.#pulseFrame(true))

    this.#scheduleReload()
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
    this.readers.get(reader)?.depart()
    if (!this.readers.delete(reader)) return
    if (this.readers.size === 0) this.#clearTimers()
  }

  dismiss(reader: Reader, reason: StreamEndReason): void {
    if (!this.readers.has(reader)) return
    this.leave(reader)
    reader.bye(reason)
  }

  /**
   * Records that the database has this version, and schedules a reload; null means that notifications may have been
   * missed. If no client is connected, the reload waits until one connects.
   */
  noteVersion(version: number | null): void {
    this.live.noteVersion(version)
    if (this.readers.size > 0) this.#scheduleReload()
  }

  /** Updates the readers' access after sessions or roles have changed. */
  refreshAccess(): void {
    this.#lastSent = null
    this.#flushSoon()
  }

  noteWhoIsInRoom(ids: readonly Id[]): void {
    this.#idsInRoom = new Set(ids)
    this.#recount()
  }

  /** Counts who is connected and who is in the room, and sends the numbers if they changed. */
  #recount(): void {
    const { board } = this.live
    if (board && this.#updateCounts(board)) this.#scheduleOnce('count', presenceDelayMs, () => this.#sendPresence())
  }

  /**
   * Updates the notice that no moderator is connected. `awayMs` is the time since one was connected to any process, or
   * null before the meeting. A moderator with a stream in this room always counts as connected.
   */
  noteModeratorAway(awayMs: number | null): void {
    const away = awayMs !== null && awayMs >= MODERATOR_AWAY_MS && !this.readers.keys().some(isModerator)
    const longAway = away && awayMs >= MODERATOR_LONG_AWAY_MS
    if (away === this.#away && longAway === this.#longAway) return

    this.#away = away
    this.#longAway = longAway
    this.#scheduleOnce('count', presenceDelayMs, () => this.#sendPresence())
  }

  hideEarlyVotesIfStarted(): void {
    const { boardId, board, meeting } = this.live
    if (!board || !meeting) return
    hideEarlyVotesIfDue(boardId, board, meeting).catch((error: unknown) =>
      log().warn({ err: error, boardId }, 'could not hide the early votes of a board'),
    )
  }

  /** Sends a frame to all readers. Those who are too far behind are disconnected. */
  broadcast(bytes: Uint8Array): void {
    for (const reader of [...this.readers.keys()]) if (!reader.send(bytes)) this.leave(reader)
  }

  /**
   * Sends the fast heartbeat during a meeting, so that clients soon notice a stalled stream. After the meeting, one
   * last heartbeat tells them not to expect more.
   */
  pulse(): void {
    const isMeeting = this.#isMeetingInProgress()
    if (isMeeting || this.#pulsing) this.broadcast(this.#pulseFrame(isMeeting))
  }

  /** Updates the readers' access if the meeting has ended since the last call, or has resumed. */
  refreshAccessIfEnded(): void {
    const over = this.#hasEnded()
    if (over !== this.#wasOver) this.refreshAccess()
    this.#wasOver = over
  }

  /** Stops all timers. There must be no readers left. */
  close(): void {
    this.#clearTimers()
    for (const timer of this.#timers.values()) clearTimeout(timer)
    this.#timers.clear()
    this.#presence.forget(this.live.boardId)
  }

  /** Whether the meeting has ended. True until the event is loaded, since that gives viewers less access. */
  #hasEnded(): boolean {
    return this.live.meeting === null || meetingHasEnded(this.live.meeting, serverNow())
  }

  /** True if the board is open, and it is in the discussion phase or it is the meeting's time. */
  #isMeetingInProgress(): boolean {
    const { board, meeting, status } = this.live
    if (!board || board.stage === 'closed' || status === 'cancelled') return false
    if (board.phase === 'discussing') return true
    return meeting !== null && occasionOf(board, meeting, serverNow()) !== null
  }

  #pulseFrame(continues: boolean): Uint8Array {
    this.#pulsing = continues
    const spreadMs = Math.round((countOpenStreams() * 1_000) / reconnectsPerSecond)
    return encodeFrame('pulse', { nextMs: continues ? meetingHeartbeatMs : null, spreadMs })
  }

  /** If this client is a moderator, ends the acting moderator's role and clears the "no moderator" notice. */
  #handleModeratorReturn(reader: Reader, board: Board): void {
    if (!isModerator(reader)) return
    this.noteModeratorAway(0)
    const { deputy } = board
    if (deputy && deputy.id !== reader.access.participant?.id) endActingModeratorRole(this.live.boardId, deputy)
  }

  #onState(board: Board): void {
    this.#clearTimers()
    if (this.readers.size === 0) return

    this.#scheduleTimers(board)
    this.#flushSoon()
  }

  /**
   * Sends all readers a new snapshot when the event's status changes, since canceling changes the view but not its
   * version. If the event is now a draft, everyone but organizers is disconnected.
   */
  #onStatus(status: EventStatus): void {
    this.#channels.clear()

    const { board } = this.live
    for (const reader of [...this.readers.keys()]) {
      if (!maySeeEvent(reader.viewer.who, { status })) this.dismiss(reader, 'gone')
      else if (board && !reader.send(this.#channel(reader.access.kind, board).snapshot())) this.leave(reader)
    }
  }

  #scheduleTimers(board: Board): void {
    this.#clearTimers = scheduleNextTimer(this.live.boardId, board)
  }

  #scheduleOnce(timer: Timer, ms: number, work: () => void): void {
    if (this.#timers.has(timer)) return

    const run = () => {
      this.#timers.delete(timer)
      work()
    }
    this.#timers.set(timer, setTimeout(run, ms))
  }

  #scheduleReload(): void {
    if (this.live.isStale) this.#scheduleOnce('read', readDelayMs, () => this.#reloadIfStale())
  }

  #reloadIfStale(): void {
    if (!this.live.isStale) return

    this.live.ready().then(
      (board) => {
        if (!board) for (const reader of [...this.readers.keys()]) this.dismiss(reader, 'gone')
      },
      (error: unknown) => {
        log().warn({ err: error, boardId: this.live.boardId }, 'could not read a board, trying again')
        // Without readers there is no retry: the next reader loads the board anyway, and the room may be closed by now.
        if (this.readers.size > 0) this.#scheduleOnce('read', retryMs, () => this.#reloadIfStale())
      },
    )
  }

  /** Schedules sending the changes. The first change is sent at once; later ones are batched (`patchDelayMs`). */
  #flushSoon(): void {
    const waitMs = Math.max(0, this.#nextFlushAt - performance.now())
    this.#scheduleOnce('flush', waitMs, () => this.#flush())

    // Sends before the command's answer is written, so that other screens needn't wait. The timer marks it as pending.
    if (waitMs === 0) queueMicrotask(() => this.#timers.has('flush') && this.#flush())
  }

  #flush(): void {
    clearTimeout(this.#timers.get('flush'))
    this.#timers.delete('flush')

    const { board } = this.live
    if (!board) return

    const began = performance.now()
    const patches = new Map<ViewKind, Uint8Array | null>()
    for (const reader of this.readers.keys()) {
      const { kind } = reader.access
      if (!patches.has(kind)) patches.set(kind, this.#channels.get(kind)?.advance(board) ?? null)
    }

    const voters = this.#lastSent && changedVotersOf(this.#lastSent, board)
    this.#lastSent = board
    for (const reader of [...this.readers.keys()]) {
      const { kind, participant } = reader.access
      const patch = patches.get(kind)
      if (!voters || (participant && voters.has(participant.id))) this.#sendTo(reader, board, patches)
      else if (patch && !reader.send(patch)) this.leave(reader)
    }
    if (!voters) this.#recount()

    const delayMs = patchDelayMs(this.readers.size, board.version - this.#flushedVersion)
    this.#flushedVersion = board.version
    // Pause at least as long as this flush took, so that flushing uses at most half of the process's time.
    this.#nextFlushAt = began + Math.max(delayMs, 2 * (performance.now() - began))
  }

  #sendTo(reader: Reader, board: Board, patches: ReadonlyMap<ViewKind, Uint8Array | null>): void {
    const before = reader.access
    reader.access = viewerAccessOf(board, reader.viewer, this.#hasEnded())
    const { kind, participant } = reader.access

    if (before.participant) {
      // The reader's participant changes if a guest signs in elsewhere. End the stream, so it reconnects with new
      // cookies.
      if (participant?.id !== before.participant.id) this.dismiss(reader, 'changed')
      else if (participant.removedAt !== null && before.participant.removedAt === null) this.dismiss(reader, 'removed')
    } else if (participant) this.readers.set(reader, { depart: this.#trackPresence(reader) })
    if (!this.readers.has(reader)) return

    const bytes = kind === before.kind ? patches.get(kind) : this.#channel(kind, board).snapshot()
    const sent = !bytes || reader.send(bytes)
    const me = sent ? reader.privateViewFrame(this.live.boardId, board) : null
    if (!sent || (me && !reader.send(me))) this.leave(reader)
    else this.#handleModeratorReturn(reader, board)
  }

  /** Replaces the channels after the site's language changed, since views hold texts such as "Someone". */
  #followLanguage(): void {
    if (this.#language === siteLanguage()) return

    this.#language = siteLanguage()
    if (this.#timers.has('flush')) this.#flush()
    this.#onStatus(this.live.status)
  }

  /** The channel for this kind of view, updated to `board` unless a scheduled flush will do that for its readers. */
  #channel(kind: ViewKind, board: Board): Channel {
    const channel = this.#channels.get(kind) ?? new Channel(kind, board, this.live.status === 'cancelled')
    this.#channels.set(kind, channel)

    const isRead = () => this.readers.keys().some(({ access }) => access.kind === kind)
    if (!this.#timers.has('flush') || !isRead()) channel.advance(board)
    return channel
  }

  #trackPresence(reader: Reader): () => void {
    const { participant } = reader.access
    if (!participant || participant.removedAt !== null) return () => undefined
    return this.#presence.arrive(this.live.boardId, participant.id)
  }

  #updateCounts(board: Board): boolean {
    const connected = this.#presence.connected(this.live.boardId)
    const present = [...connected].filter((id) => board.participants.get(id)?.removedAt === null).length
    const inRoom = this.#idsInRoom && countPeopleInRoom(board, this.#idsInRoom.union(connected))

    const differs = present !== this.#present || inRoom !== this.#inRoom
    this.#present = present
    this.#inRoom = inRoom
    return differs
  }

  #sendPresence(): void {
    const { board } = this.live
    if (board) this.#updateCounts(board)
    this.broadcast(encodeFrame('presence', this.#presenceNow()))
  }

  #presenceNow(): Frames['presence'] {
    const { meeting } = this.live
    return {
      present: this.#present,
      ...(this.#inRoom !== null && { inRoom: this.#inRoom }),
      away: this.#away,
      ...(this.#longAway && { longAway: true }),
      ...(meeting && { meeting }),
    }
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

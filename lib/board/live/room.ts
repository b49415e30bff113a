import { AWAY_MS, LONG_AWAY_MS } from '#lib/board/decide/people'
import { diffMaps } from '#lib/board/model/entries'
import { type Board, type EventStatus, type Id, meetingHasEnded } from '#lib/board/model/state'
import type { ViewKind } from '#lib/board/rules/policy'
import { serverNow } from '#lib/board/server-time'
import type { StreamPosition } from '#lib/board/view/stream-position'
import type { Presence } from '#lib/board/write/presence'
import { endDeputy, hideEarlyVotesIfDue, scheduleNextTimer } from '#lib/board/write/timers'
import { log } from '#lib/log'
import { countOpenStreams } from '#lib/realtime/streams'
import { Channel } from './channel.ts'
import { type ByeReason, type Frames, frame, patchDelayMs, pulseMs } from './frames.ts'
import { LiveBoard } from './live-board.ts'
import { accessOf, isModerator, Reader, type Sink, type Viewer } from './reader.ts'

/** How long to wait after a NOTIFY before reading, in ms. This process's own commits arrive sooner and need no read. */
const readDelayMs = 5
const retryMs = 1_000
const presenceMs = 1_000
/** If this process stalls, all its readers miss the pulse. Their reconnects are spread to this many per second. */
const reconnectsPerSecond = 200

type Timer = 'flush' | 'read' | 'count'

/** One board and its readers in this process. */
export class Room {
  readonly live: LiveBoard
  readonly readers = new Map<Reader, { depart: () => void }>()
  readonly #presence: Presence
  readonly #channels = new Map<ViewKind, Channel>()
  readonly #timers = new Map<Timer, NodeJS.Timeout>()
  #nextFlushAt = 0
  #flushedVersion = 0
  #pulsing = false
  #wasOver = false
  /** The state sent in the last flush. Null if a reader's access or private view may be based on another state. */
  #lastSent: Board | null = null
  #clearTimers: () => void = () => undefined
  #present = 0
  #away = false
  #longAway = false

  constructor(boardId: Id, presence: Presence) {
    this.live = new LiveBoard(
      boardId,
      (board) => this.#onState(board),
      (status) => this.#onStatus(status),
      () => this.#sendPresence(),
    )
    this.#presence = presence
  }

  /**
   * Adds a reader. Sends the changes since `position` or the whole view, and then every further change. The board must
   * have been read before.
   */
  enter(viewer: Viewer, sink: Sink, position: StreamPosition | null): Reader {
    const { board } = this.live
    if (!board) throw new Error('The board must be read before a reader can enter.')
    const reader = new Reader(viewer, accessOf(board, viewer, this.#hasEnded()), sink)
    const sentVersion = this.#channels.get(reader.access.kind)?.version ?? board.version
    // A client must not get an older state than it saw at another process, so pending changes are sent now.
    if (position && position.version > sentVersion && this.#timers.has('flush')) this.#flush()
    const channel = this.#channel(reader.access.kind, board)
    reader.begin(frame('beat', { now: serverNow() }))
    // A position does not include the event's status, so the whole view is sent while the event is canceled.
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
    this.readers.set(reader, { depart: this.#arrive(reader) })
    if (this.#count(board)) this.#after('count', presenceMs, () => this.#sendPresence())
    this.#welcomeBack(reader, board)
    reader.begin(frame('presence', this.#presenceNow()))
    if (this.#isMeeting()) reader.begin(this.#pulseFrame(true))
    this.#catchUpSoon()
    return reader
  }

  /**
   * Whether a viewer may read this board: drafts are for organizers. The status is read again before refusing, since
   * the notification of a publication may still be on its way.
   */
  async mayRead(organizer: boolean): Promise<boolean> {
    if (organizer || this.live.status !== 'draft') return true
    this.live.noteVersion(null)
    await this.live.ready()
    return this.live.status !== 'draft'
  }

  /** Removes a reader whose stream has ended. */
  leave(reader: Reader): void {
    this.readers.get(reader)?.depart()
    if (!this.readers.delete(reader)) return
    if (this.readers.size === 0) this.#clearTimers()
  }

  /** Ends a reader's stream. */
  dismiss(reader: Reader, reason: ByeReason): void {
    if (!this.readers.has(reader)) return
    this.leave(reader)
    reader.bye(reason)
  }

  /**
   * Records that there is a later version; null means that notifications may have been missed. Without readers, the
   * board is read when the next one enters.
   */
  noteVersion(version: number | null): void {
    this.live.noteVersion(version)
    if (this.readers.size > 0) this.#catchUpSoon()
  }

  /** Updates the readers' access after sessions or roles have changed. */
  refreshAccess(): void {
    this.#lastSent = null
    this.#flushSoon()
  }

  /** Counts who is connected, and sends the number if it changed. */
  recount(): void {
    const { board } = this.live
    if (board && this.#count(board)) this.#after('count', presenceMs, () => this.#sendPresence())
  }

  /**
   * Records how long no moderator has been connected to any process, in ms; null before the meeting. Moderators in this
   * room count as connected.
   */
  noteModeratorAway(awayMs: number | null): void {
    const away = awayMs !== null && awayMs >= AWAY_MS && !this.readers.keys().some(isModerator)
    const longAway = away && awayMs >= LONG_AWAY_MS
    if (away === this.#away && longAway === this.#longAway) return
    this.#away = away
    this.#longAway = longAway
    this.#after('count', presenceMs, () => this.#sendPresence())
  }

  /** Hides the counts of early votes if the meeting has started. */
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
   * Sends a pulse during a meeting, so that clients soon notice a stalled stream. The last pulse says that none
   * follows.
   */
  pulse(): void {
    const isMeeting = this.#isMeeting()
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

  /** Whether the meeting has ended. True while the event is unknown, since that gives the stricter access. */
  #hasEnded(): boolean {
    return this.live.meeting === null || meetingHasEnded(this.live.meeting, serverNow())
  }

  /**
   * Whether the meeting is in progress: the board is open, and it is in the discussion phase or within the event's
   * hours.
   */
  #isMeeting(): boolean {
    const { board, meeting, status } = this.live
    if (!board || board.stage === 'closed' || status === 'cancelled') return false
    if (board.phase === 'discussing') return true
    const now = serverNow()
    return meeting !== null && now >= Date.parse(meeting.startsAt) && now < Date.parse(meeting.endsAt)
  }

  #pulseFrame(continues: boolean): Uint8Array {
    this.#pulsing = continues
    const spreadMs = Math.round((countOpenStreams() * 1_000) / reconnectsPerSecond)
    return frame('pulse', { nextMs: continues ? pulseMs : null, spreadMs })
  }

  /** If this reader is a moderator, ends the deputy's role and clears the notice that no moderator is connected. */
  #welcomeBack(reader: Reader, board: Board): void {
    if (!isModerator(reader)) return
    this.noteModeratorAway(0)
    const { deputy } = board
    if (deputy && deputy.id !== reader.access.participant?.id) endDeputy(this.live.boardId, deputy)
  }

  #onState(board: Board): void {
    this.#clearTimers()
    if (this.readers.size === 0) return
    this.#scheduleTimers(board)
    this.#flushSoon()
  }

  /**
   * Handles a new status of the event. A canceled event's board looks different at the same version, so all readers get
   * a new snapshot. Only organizers may read drafts.
   */
  #onStatus(status: EventStatus): void {
    this.#channels.clear()
    const { board } = this.live
    for (const reader of [...this.readers.keys()]) {
      if (status === 'draft' && !reader.viewer.who?.organizer) this.dismiss(reader, 'gone')
      else if (board && !reader.send(this.#channel(reader.access.kind, board).snapshot())) this.leave(reader)
    }
  }

  #scheduleTimers(board: Board): void {
    this.#clearTimers = scheduleNextTimer(this.live.boardId, board)
  }

  #after(timer: Timer, ms: number, work: () => void): void {
    if (this.#timers.has(timer)) return
    const run = () => {
      this.#timers.delete(timer)
      work()
    }
    this.#timers.set(timer, setTimeout(run, ms))
  }

  #catchUpSoon(): void {
    if (this.live.isStale) this.#after('read', readDelayMs, () => this.#catchUp())
  }

  #catchUp(): void {
    if (!this.live.isStale) return
    this.live.ready().then(
      (board) => {
        if (!board) for (const reader of [...this.readers.keys()]) this.dismiss(reader, 'gone')
      },
      (error: unknown) => {
        log().warn({ err: error, boardId: this.live.boardId }, 'could not read a board, trying again')
        // Without readers there is no retry: the next reader loads the board anyway, and the room may be closed by now.
        if (this.readers.size > 0) this.#after('read', retryMs, () => this.#catchUp())
      },
    )
  }

  /**
   * Schedules a flush. The first change goes out right after its sender's answer; later ones are batched
   * (`patchDelayMs`).
   */
  #flushSoon(): void {
    this.#after('flush', Math.max(0, this.#nextFlushAt - performance.now()), () => this.#flush())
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
    const voters = this.#lastSent && votersBetween(this.#lastSent, board)
    this.#lastSent = board
    for (const reader of [...this.readers.keys()]) {
      const { kind, participant } = reader.access
      const patch = patches.get(kind)
      if (!voters || (participant && voters.has(participant.id))) this.#sendTo(reader, board, patches)
      else if (patch && !reader.send(patch)) this.leave(reader)
    }
    if (!voters) this.recount()
    const delayMs = patchDelayMs(this.readers.size, board.version - this.#flushedVersion)
    this.#flushedVersion = board.version
    // However many readers there are, sending takes at most half of the time.
    this.#nextFlushAt = began + Math.max(delayMs, 2 * (performance.now() - began))
  }

  #sendTo(reader: Reader, board: Board, patches: ReadonlyMap<ViewKind, Uint8Array | null>): void {
    const before = reader.access
    reader.access = accessOf(board, reader.viewer, this.#hasEnded())
    const { kind, participant } = reader.access
    if (before.participant) {
      // A guest who has signed in elsewhere reconnects with the new cookies.
      if (participant?.id !== before.participant.id) this.dismiss(reader, 'changed')
      else if (participant.removedAt !== null && before.participant.removedAt === null) this.dismiss(reader, 'removed')
    } else if (participant) this.readers.set(reader, { depart: this.#arrive(reader) })
    if (!this.readers.has(reader)) return
    const bytes = kind === before.kind ? patches.get(kind) : this.#channel(kind, board).snapshot()
    const sent = !bytes || reader.send(bytes)
    const me = sent ? reader.privateViewFrame(this.live.boardId, board) : null
    if (!sent || (me && !reader.send(me))) this.leave(reader)
    else this.#welcomeBack(reader, board)
  }

  /** The channel for a kind of view. Brings it up to date, unless it has readers and the next flush will do so. */
  #channel(kind: ViewKind, board: Board): Channel {
    const channel = this.#channels.get(kind) ?? new Channel(kind, board, this.live.status === 'cancelled')
    this.#channels.set(kind, channel)
    const isRead = () => this.readers.keys().some(({ access }) => access.kind === kind)
    if (!this.#timers.has('flush') || !isRead()) channel.advance(board)
    return channel
  }

  #arrive(reader: Reader): () => void {
    const { participant } = reader.access
    if (!participant || participant.removedAt !== null) return () => undefined
    return this.#presence.arrive(this.live.boardId, participant.id)
  }

  #count(board: Board): boolean {
    const counts = (id: Id) => board.participants.get(id)?.removedAt === null
    const present = this.#presence.count(this.live.boardId, counts)
    const differs = present !== this.#present
    this.#present = present
    return differs
  }

  #sendPresence(): void {
    const { board } = this.live
    if (board) this.#count(board)
    this.broadcast(frame('presence', this.#presenceNow()))
  }

  #presenceNow(): Frames['presence'] {
    const { meeting } = this.live
    return {
      present: this.#present,
      away: this.#away,
      ...(this.#longAway && { longAway: true }),
      ...(meeting && { meeting }),
    }
  }
}

/**
 * The participants whose votes differ between two states, or null if anything else differs too. A vote changes no one's
 * access, and only the voter's private view.
 */
function votersBetween(before: Board, after: Board): ReadonlySet<Id> | null {
  const voted: Board = { ...before, version: after.version, lastAt: after.lastAt, ballots: after.ballots }
  if ((Object.keys(after) as (keyof Board)[]).some((key) => voted[key] !== after[key])) return null
  const { put, gone } = diffMaps(before.ballots, after.ballots)
  return new Set([...put.map(([id]) => id), ...gone])
}

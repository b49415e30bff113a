import { serverNow, syncServerClock } from '#domains/board/context/server-time'
import type { Id } from '#domains/board/model/state'
import { onBoardChange } from '#domains/board/write/change-listeners'
import { type Presence, presenceTracker } from '#domains/board/write/presence-tracker'
import { renamePersonOnBoards } from '#domains/board/write/rename-person'
import { log } from '#lib/log'
import { listen } from '#lib/realtime/notify-and-listen'
import { singleton } from '#lib/singleton'
import { identifyViewer } from './batched-session-lookups.ts'
import type { Reader } from './reader.ts'
import { Room } from './room.ts'
import { encodeFrame, heartbeatMs, meetingHeartbeatMs } from './server-sent-events.ts'
import { StreamLimits } from './stream-limits.ts'

const presenceIntervalMs = 10_000
const sessionCheckIntervalMs = 60_000
/** How long a board's `Room` stays in memory after its last stream has ended, in ms, so that clients can resume. */
const idleRoomMs = 60_000

/** Holds a `Room` for each board that is streamed by this process, and listens for changes by other processes. */
export class Hub {
  readonly streamLimits = new StreamLimits()
  readonly #rooms = new Map<Id, Room>()
  readonly #idleSince = new Map<Id, number>()
  readonly #changeCollectors = new Set<Set<Id | null>>()
  readonly #presence: Presence
  readonly #cleanups: (() => void)[]

  constructor(people: Presence = presenceTracker()) {
    this.#presence = people

    const every = (ms: number, work: () => void) => {
      const timer = setInterval(work, ms).unref()
      return () => clearInterval(timer)
    }

    this.#cleanups = [
      onBoardChange((boardId, board) => this.#rooms.get(boardId)?.live.accept(board)),
      listen(
        'quorum_board',
        (payload) => this.#onBoardNotification(payload),
        () => this.#onMissedNotifications(),
      ),
      listen(
        'quorum_person',
        (personId) => this.#onPersonNotification(personId),
        () => this.#recheckSessions(null),
      ),
      every(heartbeatMs, () => this.#sendHeartbeat()),
      every(meetingHeartbeatMs, () => this.#pulse()),
      every(presenceIntervalMs, () => void this.#syncPresence()),
      every(sessionCheckIntervalMs, () => this.#recheckSessions(null)),
    ]
  }

  /** The `Room` that streams this board, created if needed. It receives every change to the board from now on. */
  room(boardId: Id): Room {
    // A client is about to connect, so the room must not be closed as idle.
    this.#idleSince.delete(boardId)

    const known = this.#rooms.get(boardId)
    if (known) return known

    const room = new Room(boardId, this.#presence)
    this.#rooms.set(boardId, room)
    return room
  }

  /**
   * Runs `work`, which opens a stream, and meanwhile collects the ids of people whose session or role changes. The new
   * stream is not registered yet, so it would miss those changes. A null in the set stands for everyone.
   */
  async trackChangesDuring<T>(work: (changedPeople: ReadonlySet<Id | null>) => Promise<T>): Promise<T> {
    const changedPeople = new Set<Id | null>()
    this.#changeCollectors.add(changedPeople)

    try {
      return await work(changedPeople)
    } finally {
      this.#changeCollectors.delete(changedPeople)
    }
  }

  /** Removes the room of a board that turned out not to exist, unless it has readers. */
  forget(boardId: Id): void {
    const room = this.#rooms.get(boardId)
    if (!room || room.readers.size > 0) return

    room.close()
    this.#rooms.delete(boardId)
  }

  /** Stops the hub's listeners and timers. It does not end the streams: the code that opened them does. */
  close(): void {
    for (const end of this.#cleanups) end()
    for (const room of this.#rooms.values()) room.close()
    this.#rooms.clear()
  }

  #onBoardNotification(payload: string): void {
    const [boardId = '', version] = payload.split(':')
    this.#rooms.get(boardId)?.noteVersion(Number(version) || null)
  }

  /** Handles the notification that a person's sessions, seat, role or name may have changed. */
  #onPersonNotification(personId: Id): void {
    this.#recheckSessions(personId)
    renamePersonOnBoards(personId).catch((error: unknown) =>
      log().warn({ err: error }, 'could not update a name on boards'),
    )
  }

  #onMissedNotifications(): void {
    for (const room of this.#rooms.values()) room.noteVersion(null)
  }

  #sendHeartbeat(): void {
    syncServerClock().catch(() => undefined)

    const bytes = encodeFrame('beat', { now: serverNow() })
    for (const [boardId, room] of this.#rooms) {
      room.broadcast(bytes)
      this.#closeRoomIfIdle(boardId, room)
    }
  }

  #pulse(): void {
    for (const room of this.#rooms.values()) {
      room.refreshAccessIfEnded()
      room.pulse()
    }
  }

  #closeRoomIfIdle(boardId: Id, room: Room): void {
    if (room.readers.size > 0) {
      this.#idleSince.delete(boardId)
      return
    }

    const since = this.#idleSince.get(boardId) ?? performance.now()
    this.#idleSince.set(boardId, since)
    if (performance.now() - since < idleRoomMs) return

    room.close()
    this.#rooms.delete(boardId)
    this.#idleSince.delete(boardId)
  }

  /**
   * Saves who is connected to this process, for all boards in one statement, and reads who is connected to others. Also
   * detects missed notifications, newly published notes, and meetings that have started.
   */
  async #syncPresence(): Promise<void> {
    const boardIds = [...this.#rooms].filter(([, room]) => room.readers.size > 0).map(([boardId]) => boardId)
    if (boardIds.length === 0) return

    try {
      const rows = await this.#presence.touch(boardIds)
      for (const { boardId, version, status, revision, hasNotes, notesAreComing, overAt, awayMs, inRoom } of rows) {
        const room = this.#rooms.get(boardId)
        if (!room) continue

        room.noteVersion(version)
        room.noteWhoIsInRoom(inRoom)
        room.noteModeratorAway(awayMs)

        const { live } = room
        const hasOtherEnd = live.meeting?.hasNotes !== hasNotes || Date.parse(live.meeting.overAt ?? '') !== +overAt
        const hasOtherPromise = live.meeting?.notesAreComing !== notesAreComing
        if (live.status !== status || live.revision !== revision || hasOtherEnd || hasOtherPromise)
          room.noteVersion(null)
        else room.hideEarlyVotesIfStarted()
      }
    } catch (error) {
      log().warn({ err: error }, 'could not save who is connected')
    }
  }

  /** Checks the sessions and seats behind one person's streams again, or behind all streams if null. Ends signed-out ones. */
  #recheckSessions(personId: Id | null): void {
    for (const changedPeople of this.#changeCollectors) changedPeople.add(personId)

    for (const [boardId, room] of this.#rooms)
      for (const reader of room.readers.keys()) {
        const { who } = reader.viewer
        if (!who || (personId !== null && who.personId !== personId)) continue
        this.#recheckReader(boardId, room, reader).catch((error: unknown) =>
          log().warn({ err: error }, 'could not check a session'),
        )
      }
  }

  async #recheckReader(boardId: Id, room: Room, reader: Reader): Promise<void> {
    const who = await identifyViewer(boardId, reader.viewer)
    const before = reader.viewer.who
    // A browser that has signed out may still have a seat. It gets that only on a new stream.
    if (!who || (who.seat && !before?.seat)) return room.dismiss(reader, 'signed-out')

    reader.viewer = { ...reader.viewer, who }
    const facts = ['moderator', 'checkedIn', 'belongs', 'membersOnly'] as const
    if (facts.some((fact) => before?.[fact] !== who[fact])) room.refreshAccess()
  }
}

const hub = singleton<Hub>('hub')

export function liveBoardHub(): Hub {
  hub.value ??= new Hub()
  return hub.value
}

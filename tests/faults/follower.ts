import {
  type Connection,
  createEventStreamConnection,
  type FrameName,
} from '#components/board/live/event-stream-connection.ts'
import { type BoardStore, createBoardStore } from '#components/board/live/store.ts'
import type { Frames } from '#domains/board/live/server-sent-events'
import type { Id } from '#domains/board/model/state'
import type { BoardPage } from '#domains/board/queries'
import { formatStreamPosition } from '#domains/board/view/stream-position'
import { paths } from '#lib/paths'
import type { Arrival } from '#tests/faults/history'
import { type OpenSource, openSource } from '#tests/faults/source'

/** A viewer without a session, for whom the page shows nothing before the server sends it. */
const viewer = { member: null, moderator: false, going: false }

/** Follows a board with the browser's own code: connection, store, patches. Each reconnect goes to the other process. */
export class Follower {
  readonly store: BoardStore
  readonly arrivals: Arrival[] = []
  readonly #connection: Connection
  #source: OpenSource | null = null
  #opened = 0
  #live = false

  /**
   * @param first - the board as the page received it
   * @param cookie - read at each connection
   */
  constructor(
    boardId: Id,
    { me, present, inRoom, ...page }: BoardPage,
    ports: readonly number[],
    cookie: () => string,
  ) {
    const {
      kind,
      here: _here,
      absent: _absent,
      now: _now,
      going: _going,
      checkedIn: _checkedIn,
      joinCode: _code,
      ...view
    } = page
    this.store = createBoardStore({ view, me, present, inRoom }, viewer, Date.now)
    this.arrivals.push({ kind: 'snapshot', version: view.version })
    this.#connection = createEventStreamConnection({
      place: formatStreamPosition({ version: view.version, kind }),
      open: (since) => {
        const port = ports[this.#opened++ % ports.length] ?? 0
        this.#source = openSource(port, paths.api.boardStream(boardId, { since }), cookie())
        return this.#source
      },
      onFrame: (name, data) => this.#take(name, JSON.parse(data)),
      onState: (link) => {
        this.#live = link === 'live'
      },
      isUrgent: () => true,
    })
  }

  /** The number of connections so far. */
  get connections(): number {
    return this.#opened
  }

  start(): void {
    this.#connection.start()
  }

  /**
   * Reconnects, as when the network returns or the page becomes visible again.
   * @param anyway - even if the connection is live
   */
  comeBack(anyway = false): void {
    if (anyway || !this.#live) this.#connection.restart()
  }

  /** Stops reading the stream for `ms`. */
  deafen(ms: number): void {
    this.#source?.deafen(ms)
  }

  stop(): void {
    this.#connection.stop()
  }

  #take(name: FrameName, frame: unknown): void {
    if (name === 'snapshot') {
      const { view } = frame as Frames['snapshot']
      this.arrivals.push({ kind: 'snapshot', version: view.version })
      this.store.applySnapshot(view)
    } else if (name === 'patch') {
      const patch = frame as Frames['patch']
      this.arrivals.push({ kind: 'patch', from: patch.from, to: patch.to })
      if (!this.store.tryApplyPatch(patch)) this.#connection.restart(true)
    } else if (name === 'me') this.store.applyMe((frame as Frames['me']).me)
  }
}

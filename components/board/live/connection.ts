import type { Frames } from '#lib/board/live/frames'

/** The state of the event stream. `asleep` means that it is closed because the tab is hidden. */
export type ConnectionState = 'connecting' | 'live' | 'reconnecting' | 'asleep'

export const frameNames = ['snapshot', 'patch', 'me', 'presence', 'beat', 'pulse', 'bye'] as const
export type FrameName = (typeof frameNames)[number]

/** The subset of `EventSource` that this module uses. */
export type EventStream = {
  addEventListener(name: string, listener: (event: { data?: unknown; lastEventId?: string }) => void): void
  close(): void
}

export type ConnectionPort = {
  /** The stream position at which the server rendered the page. */
  place: string
  /** Opens a stream that resumes after `since`, or starts with a snapshot if `since` is null. */
  open(since: string | null): EventStream
  onFrame(name: FrameName, data: string): void
  onState(state: ConnectionState): void
  /** Whether the tab is visible. */
  visible(): boolean
}

export type Connection = ReturnType<typeof createConnection>

/** A stream without a frame for this long counts as dead. The server sends a heartbeat every 15 s. */
export const silenceTimeoutMs = 40_000
/** A stream that sends `pulse` frames counts as stalled after two missed pulses plus twice this grace period. */
const graceMs = 500
/** The longest delay between two connection attempts, for a visible tab and for a hidden one. */
const maxRetryDelayMs = { visible: 5_000, hidden: 30_000 }
/** Quick retries after the tab wakes up, because the browser may reuse connections that died in the meantime. */
const wakeRetries = { attempts: 4, apartMs: 400 }

/**
 * Keeps one stream open. EventSource's own retry gives up on some statuses, never notices a silent connection, and makes
 * all clients reconnect at the same moment.
 */
export function createConnection(port: ConnectionPort) {
  /**
   * The live stream, or else up to two connection attempts and one stalled stream: a slow one may still respond first.
   */
  let streams: EventStream[] = []
  let since: string | null = port.place
  let tries = 0
  let timers: ReturnType<typeof setTimeout>[] = []

  const maxRetryDelay = (): number => (port.visible() ? maxRetryDelayMs.visible : maxRetryDelayMs.hidden)

  function after(ms: number, work: () => void): void {
    timers.push(setTimeout(work, ms))
  }

  /** Clears all timers and closes every stream except the given ones. */
  function closeAllExcept(...kept: (EventStream | undefined)[]): void {
    for (const timer of timers) clearTimeout(timer)
    timers = []
    for (const stream of streams) if (!kept.includes(stream)) stream.close()
    streams = streams.filter((stream) => kept.includes(stream))
  }

  function retry(): void {
    port.onState('reconnecting')
    const delayMs = Math.min(maxRetryDelay() / 1.5, 400 * 2 ** tries)
    tries += 1
    after(delayMs * (0.5 + Math.random()), open)
  }

  function closeAndRetry(): void {
    closeAllExcept()
    retry()
  }

  function open(kept = streams.at(-1)): void {
    closeAllExcept(kept)
    attempt()
    after(maxRetryDelay() * (1 - Math.random() / 5), () => {
      port.onState('reconnecting')
      open()
    })
  }

  /** Starts the timeout for the stream's next frame, and reconnects if none arrives. */
  function watch(stream: EventStream, { nextMs, spreadMs }: Frames['pulse']): void {
    if (nextMs === null) {
      after(silenceTimeoutMs, closeAndRetry)
      return
    }
    const onStalled = () => {
      port.onState('reconnecting')
      after(Math.random() * spreadMs, () => replace(stream, spreadMs, 1_000))
    }
    // Two chained timers, because the first may fire before frames that arrived while the main thread was blocked.
    after(2 * nextMs + graceMs, () => after(graceMs, onStalled))
  }

  /** Tries new streams with backoff while the stalled one stays open, since the server may only be busy. */
  function replace(silent: EventStream, spreadMs: number, waitMs: number): void {
    closeAllExcept(silent, streams.at(-1))
    attempt()
    after(waitMs + spreadMs, () => replace(silent, spreadMs, Math.min(maxRetryDelay(), 2 * waitMs)))
  }

  /** Opens one more stream. The first stream to deliver a frame is kept, and the others are closed. */
  function attempt(): void {
    const opened = port.open(since)
    let pulse: Frames['pulse'] = { nextMs: null, spreadMs: 0 }
    streams.push(opened)
    opened.addEventListener('error', () => {
      if (!streams.includes(opened)) return
      opened.close()
      streams = streams.filter((stream) => stream !== opened)
      if (streams.length === 0) retry()
    })
    for (const name of frameNames)
      opened.addEventListener(name, ({ data, lastEventId }) => {
        if (!streams.includes(opened)) return
        closeAllExcept(opened)
        if (name === 'pulse') pulse = JSON.parse(String(data))
        watch(opened, pulse)
        if (lastEventId) since = lastEventId
        if (name === 'bye') {
          port.onFrame(name, String(data ?? ''))
          closeAndRetry()
          return
        }
        tries = 0
        port.onState('live')
        port.onFrame(name, String(data ?? ''))
      })
  }

  /** Retries in quick succession. The first attempt stays open throughout, in case the network is only slow. */
  function retryQuickly(attempts: number): void {
    after(wakeRetries.apartMs, () => {
      open(streams[0])
      if (attempts > 1) retryQuickly(attempts - 1)
    })
  }

  function restart(): void {
    closeAllExcept()
    tries = 0
    open()
  }

  return {
    start(): void {
      port.onState('connecting')
      open()
    },
    /**
     * Reconnects at once. `withSnapshot` requests a full snapshot, needed after a missed patch or a change of viewer.
     */
    restart(withSnapshot = false): void {
      if (withSnapshot) since = null
      restart()
    },
    /**
     * Closes the stream when the browser goes offline. The retry is delayed: an immediate one could connect and stall.
     */
    handleOffline(): void {
      if (streams.length > 0) closeAndRetry()
    },
    /** Closes the stream while the tab is hidden, because browsers limit the connections per site. */
    sleep(): void {
      closeAllExcept()
      port.onState('asleep')
    },
    /** Resumes on a new stream: on a phone that was locked, the old one may have stalled without an error. */
    wake(): void {
      port.onState('connecting')
      restart()
      retryQuickly(wakeRetries.attempts)
    },
    stop(): void {
      closeAllExcept()
    },
  }
}

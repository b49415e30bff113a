import type { Frames } from '#domains/board/live/server-sent-events'

/**
 * The state of the event stream. `asleep` means that it is closed because the tab is hidden, and `locked-out` that the
 * site is for members only and the viewer has no session.
 */
export type ConnectionState = 'connecting' | 'live' | 'reconnecting' | 'asleep' | 'locked-out'

const frameNames = ['snapshot', 'patch', 'me', 'presence', 'beat', 'pulse', 'bye'] as const
export type FrameName = (typeof frameNames)[number]

/** The subset of `EventSource` that this module uses. */
export type EventStream = {
  readonly readyState?: number
  addEventListener(name: string, listener: (event: { data?: unknown; lastEventId?: string }) => void): void
  close(): void
}

export type StreamConnectionOptions = {
  /** The board's version and kind of view when the server rendered the page. The first stream resumes from there. */
  place: string
  /** Opens a stream that resumes after `since`, or starts with a snapshot if `since` is null. */
  open(since: string | null): EventStream
  onFrame(name: FrameName, data: string): void
  onState(state: ConnectionState): void
  /** Called when an HTTP error came instead of a stream. EventSource doesn't say which. */
  onHttpError?(): void
  /** Whether the user needs live updates now, in which case attempts to reconnect are more frequent. */
  isUrgent(): boolean
}

export type Connection = ReturnType<typeof createEventStreamConnection>

/** A stream without a frame for this long counts as dead. The server sends a heartbeat every 15 s. */
export const silenceTimeoutMs = 40_000
/** A stream counts as stalled when it is silent for two `pulse` heartbeat intervals plus twice this grace period. */
const stallGraceMs = 500
/** `EventSource.CLOSED`: its state after an HTTP error. After a lost connection, it is `CONNECTING`. */
const closedState = 2
/** The longest delay between two connection attempts. */
const maxRetryDelayMs = { urgent: 5_000, idle: 30_000 }
/** Quick retries when the tab becomes visible, since the browser may reuse dead connections. */
const wakeRetries = { attempts: 4, apartMs: 400 }

/**
 * Keeps one server-sent event stream open, and reconnects when it fails. EventSource's own retry is not used: it gives
 * up on some HTTP statuses, never notices a stalled connection, and makes all clients reconnect at the same moment.
 */
export function createEventStreamConnection(port: StreamConnectionOptions) {
  /** The open streams: normally one. While reconnecting, up to two new attempts plus the stalled stream. */
  let streams: EventStream[] = []
  let since: string | null = port.place
  let tries = 0
  let timers: ReturnType<typeof setTimeout>[] = []

  const maxRetryDelay = (): number => (port.isUrgent() ? maxRetryDelayMs.urgent : maxRetryDelayMs.idle)

  function runAfter(ms: number, work: () => void): void {
    timers.push(setTimeout(work, ms))
  }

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
    runAfter(delayMs * (0.5 + Math.random()), open)
  }

  function closeAndRetry(): void {
    closeAllExcept()
    retry()
  }

  function open(kept = streams.at(-1)): void {
    closeAllExcept(kept)
    addStream()
    runAfter(maxRetryDelay() * (1 - Math.random() / 5), () => {
      port.onState('reconnecting')
      open()
    })
  }

  /** Starts the timeout for the stream's next frame, and reconnects if none arrives. */
  function startFrameTimeout(stream: EventStream, { nextMs, spreadMs }: Frames['pulse']): void {
    if (nextMs === null) {
      runAfter(silenceTimeoutMs, closeAndRetry)
      return
    }
    const onStalled = () => {
      port.onState('reconnecting')
      runAfter(Math.random() * spreadMs, () => replaceStalledStream(stream, spreadMs, 1_000))
    }
    // Wait in two steps. If the main thread was blocked, the first timeout may fire while received frames are still
    // queued. The second gives them time to be handled.
    runAfter(2 * nextMs + stallGraceMs, () => runAfter(stallGraceMs, onStalled))
  }

  /** Opens new streams with backoff. The stalled stream stays open meanwhile, because the server may only be busy. */
  function replaceStalledStream(silent: EventStream, spreadMs: number, waitMs: number): void {
    closeAllExcept(silent, streams.at(-1))
    addStream()
    runAfter(waitMs + spreadMs, () => replaceStalledStream(silent, spreadMs, Math.min(maxRetryDelay(), 2 * waitMs)))
  }

  /** Opens one more stream. The first stream to deliver a frame is kept, and the others are closed. */
  function addStream(): void {
    const opened = port.open(since)
    let pulse: Frames['pulse'] = { nextMs: null, spreadMs: 0 }
    streams.push(opened)
    opened.addEventListener('error', () => {
      if (!streams.includes(opened)) return
      if (opened.readyState === closedState) port.onHttpError?.()

      opened.close()
      streams = streams.filter((stream) => stream !== opened)
      if (streams.length === 0) retry()
    })
    for (const name of frameNames)
      opened.addEventListener(name, ({ data, lastEventId }) => {
        if (!streams.includes(opened)) return
        closeAllExcept(opened)
        if (name === 'pulse') pulse = JSON.parse(String(data))
        startFrameTimeout(opened, pulse)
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
    runAfter(wakeRetries.apartMs, () => {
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
    /** Reconnects at once. `withSnapshot` is needed after a missed patch or a change of viewer. */
    restart(withSnapshot = false): void {
      if (withSnapshot) since = null
      restart()
    },
    /** Closes the stream when the browser goes offline. Retries after a delay, as an instant retry could stall. */
    handleOffline(): void {
      if (streams.length > 0) closeAndRetry()
    },
    /** Closes the stream while the tab is hidden, because browsers limit the connections per site. */
    sleep(): void {
      closeAllExcept()
      port.onState('asleep')
    },
    /** Gives up until the next `wake` or `restart`, since only a sign-in can help. */
    lockOut(): void {
      closeAllExcept()
      port.onState('locked-out')
    },
    /** Reconnects when the tab becomes visible, since the stream of a locked phone may have stalled silently. */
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

/** One clock measurement, in ms: the local times of the request and the response, and the server's time. */
export type ClockSample = { asked: number; answered: number; server: number }

/** The server clock's offset from the local one, taken from the fastest sample. Accurate to half its round trip. */
export function clockOffsetOf(samples: readonly ClockSample[]): number | null {
  let best: ClockSample | null = null
  for (const sample of samples) if (!best || sample.answered - sample.asked < best.answered - best.asked) best = sample
  return best && Math.round(best.server - (best.asked + best.answered) / 2)
}

/** An estimate of the server's clock. */
export type BoardClock = {
  /** The server's time now, in ms since 1970. */
  now(): number
  /** Measures the offset between the local and the server's clock. Does nothing if a measurement is already running. */
  measure(): Promise<void>
  /** Compares the estimate with a time that the server sent, and measures again if it has drifted. */
  checkDrift(server: number): void
  /**
   * Calls the listeners, so that countdowns update and set their timers again. Call it for each heartbeat: in a hidden
   * tab, Chrome runs a chain of five or more timers only once a minute, and a heartbeat starts a new chain.
   */
  tick(): void
  /** Calls the listener after each `tick` and each noticeable change of the offset. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void
}

const samplesPerMeasurement = 5
/** Measure again if our estimate is more than this off a server timestamp. A smaller gap may be network delay. */
const maxDriftMs = 1_500
const noticeableChangeMs = 40

/** Estimates the server's clock. `local` reads this device's time. `server` is the server's time at page render. */
export function createServerClock(fetchTime: () => Promise<number>, local: () => number, server: number): BoardClock {
  const listeners = new Set<() => void>()
  let offset = server - local()
  let measuring = false

  function setOffset(next: number | null): void {
    if (next === null) return
    const changed = Math.abs(next - offset) > noticeableChangeMs
    offset = next
    if (changed) tick()
  }

  function tick(): void {
    for (const listener of listeners) listener()
  }

  async function measure(): Promise<void> {
    if (measuring) return
    measuring = true
    const samples: ClockSample[] = []
    try {
      for (let count = 0; count < samplesPerMeasurement; count++) {
        const asked = local()
        const answer = await fetchTime()
        samples.push({ asked, answered: local(), server: answer })
        if (count === 0) setOffset(clockOffsetOf(samples))
      }
    } catch {
      // If a request fails, use the samples so far. The clock is measured again when the tab becomes visible or a drift
      // is noticed.
    }
    setOffset(clockOffsetOf(samples))
    measuring = false
  }

  return {
    now: () => local() + offset,
    measure,
    tick,
    checkDrift(time) {
      if (Math.abs(time - (local() + offset)) > maxDriftMs) void measure()
    },
    subscribe(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
}

export type Lifetime = ReturnType<typeof createLifetime>

/** Knows whether a live board has stopped, and has the timers that end with it. A board can start again. */
export function createLifetime() {
  let hasStopped = false
  const timers = new Set<ReturnType<typeof setTimeout>>()

  return {
    hasStopped: (): boolean => hasStopped,
    /** A timer that ends when the board stops. */
    runLater(work: () => void, ms: number): void {
      const timer = setTimeout(() => {
        timers.delete(timer)
        work()
      }, ms)
      timers.add(timer)
    },
    start(): void {
      hasStopped = false
    },
    stop(): void {
      hasStopped = true
      for (const timer of timers) clearTimeout(timer)
      timers.clear()
    },
  }
}

import { performance } from 'node:perf_hooks'
import pg from 'pg'

type Callback = Parameters<pg.Pool['connect']>[0]

const maxAttempts = 3
/** The event loop utilization above which a delay is blamed on this process rather than on the database. */
const busyUtilization = 0.9

/**
 * Starts measuring the event loop. The returned function tells whether this process has been busy since then, in which
 * case a timeout isn't the database's fault.
 */
export function watchEventLoopLoad(): () => boolean {
  const before = performance.eventLoopUtilization()
  return () => performance.eventLoopUtilization(before).utilization > busyUtilization
}

/** pg's messages for a connection timeout. These errors have no code. */
const timedOut = /timeout exceeded when trying to connect|due to connection timeout/

/**
 * A pool that retries after a connection timeout if this process was busy. Right after startup, loading the code of
 * many routes can block the process for seconds, and the resulting timeout would look like a database outage.
 */
export class RetryingPool extends pg.Pool {
  override connect(): Promise<pg.PoolClient>
  override connect(callback: Callback): void
  override connect(callback?: Callback): Promise<pg.PoolClient> | undefined {
    if (callback) return void this.#connect(callback, maxAttempts)
    return new Promise((resolve, reject) =>
      this.#connect((error, client) => (client ? resolve(client) : reject(error)), maxAttempts),
    )
  }

  #connect(callback: Callback, left: number): void {
    const wasBusy = watchEventLoopLoad()
    super.connect((error, client, release) => {
      const again = left > 1 && error && timedOut.test(error.message)
      if (again && wasBusy()) this.#connect(callback, left - 1)
      else callback(error, client, release)
    })
  }
}

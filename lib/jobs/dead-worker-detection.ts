import type pg from 'pg'
import { newClient } from '#lib/db/connection'
import { workersWithOldJobLocksSql } from '#lib/db/job-queue-sql'
import { log } from '#lib/log'

/** The first half of the key of a worker's advisory lock. The second half is a hash of the worker's id. */
export const livenessLockNamespace = 0x71756f

/** A job stays locked for at least this many seconds, since a new worker looks dead until it has its advisory lock. */
const graceSeconds = 5

const retryMs = 250

/**
 * Shows other processes that our workers are alive: one connection holds an advisory lock for each worker id, and takes
 * them all again after a reconnect. PostgreSQL releases the locks when the process dies.
 */
export class LivenessLocks {
  readonly #url: string
  readonly #ids = new Set<string>()
  #client: pg.Client | null = null
  #released = false
  #last: Promise<void> = Promise.resolve()

  constructor(url: string) {
    this.#url = url
  }

  async connect(): Promise<void> {
    const client = newClient(this.#url, 'quorum-worker')
    client.on('end', () => this.#lost(client))
    await client.connect()
    this.#client = client
    for (const id of this.#ids) await this.hold(id)
  }

  /** Acquires the advisory lock that shows this worker id as alive. Calls run in order, and never reject. */
  hold(id: string): Promise<void> {
    this.#ids.add(id)
    return this.#ask('SELECT pg_advisory_lock_shared($1, hashtext($2))', id)
  }

  /** Releases the locks of these worker ids, which must hold no more jobs. Never rejects. */
  async drop(ids: readonly string[]): Promise<void> {
    for (const id of ids) {
      this.#ids.delete(id)
      await this.#ask('SELECT pg_advisory_unlock_shared($1, hashtext($2))', id)
    }
  }

  /** Resolves when all locks requested so far are held. */
  held(): Promise<void> {
    return this.#last
  }

  async release(): Promise<void> {
    this.#released = true
    await this.#client?.end().catch(() => undefined)
  }

  #ask(text: string, id: string): Promise<void> {
    this.#last = this.#last.then(async () => {
      try {
        await this.#client?.query(text, [livenessLockNamespace, id])
      } catch (error) {
        log().warn({ err: error }, 'could not change a liveness lock')
      }
    })
    return this.#last
  }

  #lost(client: pg.Client): void {
    if (this.#released || client !== this.#client) return
    this.#client = null
    this.#reconnect()
  }

  #reconnect(): void {
    setTimeout(() => {
      if (!this.#released) this.connect().catch(() => this.#reconnect())
    }, retryMs)
  }
}

/** Unlocks the jobs of dead workers, whose liveness locks are free. Returns the number of dead workers. */
export async function unlockJobsOfDeadWorkers(url: string): Promise<number> {
  const client = newClient(url, 'quorum-worker')
  await client.connect()
  try {
    const { rows } = await client.query<{ id: string; free: boolean }>(
      `SELECT id, pg_try_advisory_lock($1, hashtext(id)) AS free FROM (${workersWithOldJobLocksSql('$2')}) AS holders`,
      [livenessLockNamespace, graceSeconds],
    )
    const dead = rows.filter((row) => row.free).map((row) => row.id)
    if (dead.length === 0) return 0
    await client.query('SELECT graphile_worker.force_unlock_workers($1)', [dead])
    return dead.length
  } finally {
    await client.end()
  }
}

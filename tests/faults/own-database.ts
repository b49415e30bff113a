import { setTimeout as wait } from 'node:timers/promises'
import { stopPostmaster } from '#lib/db/embedded/postmaster'
import { type EmbeddedDatabase, startEmbeddedPostgres } from '#lib/db/embedded/start'
import { copySample } from '#tests/support/sites/seeded-folder'

/** A separate PostgreSQL that can be restarted while in use. Committed data must survive. */
export class OwnDatabase {
  readonly #folder: string
  #running: EmbeddedDatabase

  private constructor(folder: string, running: EmbeddedDatabase) {
    this.#folder = folder
    this.#running = running
  }

  /** Starts it in a new data folder, with the sample community. */
  static async start(folder: string): Promise<OwnDatabase> {
    await copySample(folder)
    return new OwnDatabase(folder, await startEmbeddedPostgres(folder))
  }

  /** Does not change on restart. */
  get url(): string {
    return this.#running.url
  }

  /**
   * `fast` ends sessions and writes everything to disk; `immediate` relies on recovery. The database stays down for
   * `awayMs`.
   */
  async restart(how: 'fast' | 'immediate', awayMs: number): Promise<void> {
    const before = this.#running
    if (how === 'immediate') process.kill(before.pid, 'SIGQUIT')
    await stopPostmaster(before.pid)
    await wait(awayMs)
    this.#running = await startEmbeddedPostgres(this.#folder)
    // Released only after the restart, so that its release does not stop the new server.
    await before.stop()
    if (this.#running.url !== before.url) throw new Error('The database restarted with a different URL.')
  }

  async stop(): Promise<void> {
    await this.#running.stop()
  }
}

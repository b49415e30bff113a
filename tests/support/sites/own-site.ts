import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { type Meeting, meetingRow } from '#tests/support/community/meeting'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { freePort } from '#tests/support/network/ports'
import { untilAnswers } from '#tests/support/sites/answers'
import { copyMigrated, copySample } from '#tests/support/sites/seeded-folder'
import { compileCacheEnv, siteArguments } from '#tests/support/sites/start-program'

/** A separate site with its own process and data folder, which a test can stop, kill and restart. */
export class OwnSite {
  readonly port: number
  readonly folder: string
  readonly #env: Record<string, string>
  readonly #log: number | undefined
  #child: ChildProcess | null = null
  /** Kept while the site runs, because finding it starts several programs. */
  #databaseUrl: string | null = null

  private constructor(port: number, name: string, env: Record<string, string>, log?: number) {
    this.port = port
    this.folder = resolve(join('.data', 'e2e', name ? `${name}-${port}` : String(port)))
    this.#log = log
    this.#env = { ...env, PORT: String(port), QUORUM_DATA: this.folder }
  }

  /** A site on a free port that is not started yet. `log` is an open file for its output. */
  static async prepare(
    name: string,
    env: (port: number) => Record<string, string> = () => ({}),
    log?: number,
  ): Promise<OwnSite> {
    const port = await freePort()
    return new OwnSite(port, name, env(port), log)
  }

  /** The same, started with an empty data folder. */
  static async start(...given: Parameters<typeof OwnSite.prepare>): Promise<OwnSite> {
    const site = await OwnSite.prepare(...given)
    await site.start()
    return site
  }

  /** Quicker than `start`, for a site in local mode with today's date: it gets a copy of the sample community. */
  static async startWithSample(...given: Parameters<typeof OwnSite.prepare>): Promise<OwnSite> {
    const site = await OwnSite.prepare(...given)
    await copySample(site.folder)
    await site.start()
    return site
  }

  /** Quicker than `start`, in any mode and on any date: it gets a copy of a database that is migrated, but empty. */
  static async startMigrated(...given: Parameters<typeof OwnSite.prepare>): Promise<OwnSite> {
    const site = await OwnSite.prepare(...given)
    await copyMigrated(site.folder)
    await site.start()
    return site
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}`
  }

  get #isRunning(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null
  }

  /**
   * Starts it with the same port and data, and waits until it responds.
   * @param more - variables for this run only; undefined removes one
   * @param clone - the folder with the code to run
   */
  async start(more: Record<string, string | undefined> = {}, clone = '.'): Promise<void> {
    const env = { ...process.env, ...compileCacheEnv(), LOG_LEVEL: 'error', BACKUPS: 'off', ...this.#env, ...more }
    const child = spawn(process.execPath, siteArguments, {
      cwd: clone,
      env,
      stdio: ['ignore', this.#log ?? 'ignore', this.#log ?? 'inherit'],
    })
    this.#child = child
    this.#databaseUrl = null
    await untilAnswers(child, this.url)
  }

  /** Stops it and resolves with its exit code. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<number | null> {
    const child = this.#child
    if (!child || !this.#isRunning) return child?.exitCode ?? null
    const gone = once(child, 'exit')
    child.kill(signal)
    await gone
    return child.exitCode
  }

  /** The URL of its database, which keeps running after the site is killed. `stop` releases it. */
  async database(): Promise<{ url: string; stop: () => Promise<void> }> {
    return startEmbeddedPostgres(this.folder)
  }

  /** Runs a query on its database. */
  async rows<T>(text: string, ...values: unknown[]): Promise<T[]> {
    if (this.#databaseUrl && this.#isRunning) return rowsOf<T>(this.#databaseUrl, text, values)

    const database = await startEmbeddedPostgres(this.folder)
    if (database.reused) this.#databaseUrl = database.url
    try {
      return await rowsOf<T>(database.url, text, values)
    } finally {
      await database.stop()
    }
  }

  /** Creates an upcoming published event. */
  async meeting(title: string): Promise<Meeting> {
    const row = meetingRow({ title })
    const [text, values] = insertion('Event', row)
    await this.rows(text, ...values)
    return row
  }

  /** Stops the site, even after a kill, and deletes its data. */
  async remove(): Promise<void> {
    await this.stop()
    const hasFile = (name: string) => existsSync(join(this.folder, 'postgres', name))
    const hasDatabaseStopped = hasFile('PG_VERSION') && !hasFile('postmaster.pid')
    if (!hasDatabaseStopped) await (await this.database()).stop()
    rmSync(this.folder, { recursive: true, force: true })
  }
}

import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { meetingRow } from '#tests/support/community/meeting'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { freePort } from '#tests/support/network/ports'
import { untilAnswers } from '#tests/support/sites/answers'
import { copySample } from '#tests/support/sites/seeded-folder'

/** A separate site with its own process and data folder, which a test can stop, kill and restart. */
export class OwnSite {
  readonly port: number
  readonly folder: string
  readonly #env: Record<string, string>
  readonly #log: number | undefined
  #child: ChildProcess | null = null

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

  get url(): string {
    return `http://127.0.0.1:${this.port}`
  }

  /**
   * Starts it with the same port and data, and waits until it responds.
   * @param more - variables for this run only; undefined removes one
   * @param clone - the folder with the code to run
   */
  async start(more: Record<string, string | undefined> = {}, clone = '.'): Promise<void> {
    const env = { ...process.env, LOG_LEVEL: 'error', BACKUPS: 'off', ...this.#env, ...more }
    const child = spawn(process.execPath, ['lib/cli/start.ts'], {
      cwd: clone,
      env,
      stdio: ['ignore', this.#log ?? 'ignore', this.#log ?? 'inherit'],
    })
    this.#child = child
    await untilAnswers(child, this.url)
  }

  /** Stops it and resolves with its exit code. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<number | null> {
    const child = this.#child
    if (!child || child.exitCode !== null || child.signalCode !== null) return child?.exitCode ?? null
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
    const database = await this.database()
    try {
      return await rowsOf<T>(database.url, text, values)
    } finally {
      await database.stop()
    }
  }

  /** Creates an upcoming published event. */
  async meeting(title: string): Promise<{ id: string; slug: string }> {
    const row = meetingRow({ title })
    const [text, values] = insertion('Event', row)
    await this.rows(text, ...values)
    return row
  }

  /** Stops the site, even after a kill, and deletes its data. */
  async remove(): Promise<void> {
    await this.stop()
    const database = await this.database()
    await database.stop()
    rmSync(this.folder, { recursive: true, force: true })
  }
}

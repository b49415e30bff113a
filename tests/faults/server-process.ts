import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { root } from '#lib/cli/command/data-folder'
import { compileCacheEnv, siteArguments } from '#tests/support/sites/start-program'

/** Time in ms for a process to start, and to stop, with room for a busy machine. */
const READY_MS = 90_000
const END_MS = 10_000

/** A server process of the production build, on an existing database. */
export class ServerProcess {
  readonly port: number
  readonly #env: NodeJS.ProcessEnv
  readonly #log: string
  /** Every unexpected exit, with its reason. */
  readonly deaths: string[] = []
  #child: ChildProcess | null = null
  #ending: ChildProcess | null = null

  /** @param settings - further environment variables */
  constructor(port: number, folder: string, databaseUrl: string, settings: Record<string, string> = {}) {
    this.port = port
    this.#log = join(folder, `process-${port}.log`)
    const own = { PORT: String(port), HOST: '127.0.0.1', DATABASE_URL: databaseUrl, QUORUM_DATA: folder }
    this.#env = { ...process.env, ...compileCacheEnv(), LOG_LEVEL: 'error', ...settings, ...own }
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}`
  }

  get pid(): number | null {
    return this.#child?.pid ?? null
  }

  /** Starts the process and waits until it responds. Restarts it if it exits early, because the database is down. */
  async start(): Promise<void> {
    const end = Date.now() + READY_MS
    while (Date.now() < end) {
      const log = openSync(this.#log, 'a')
      const child = spawn(process.execPath, siteArguments, { cwd: root, env: this.#env, stdio: ['ignore', log, log] })
      this.#child = child
      while (lives(child) && Date.now() < end) {
        if (await answers(this.url)) {
          this.#mind(child)
          return
        }
        await wait(50)
      }
    }
    throw new Error(`A server process did not start; see ${this.#log}`)
  }

  /** Kills the process, as a power failure would. */
  async kill(): Promise<void> {
    await this.#end('SIGKILL')
  }

  /** Stops the process with a single signal. */
  async stop(): Promise<void> {
    const impatient = setTimeout(() => this.#child?.kill('SIGKILL'), END_MS)
    await this.#end('SIGTERM')
    clearTimeout(impatient)
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child
    if (!child || !lives(child)) return
    this.#ending = child
    const gone = once(child, 'exit')
    child.kill(signal)
    await gone
  }

  /** After the first response, any exit without a request to stop is recorded. */
  #mind(child: ChildProcess): void {
    const note = () => {
      if (this.#ending === child) return
      const last = readFileSync(this.#log, 'utf8').trim().split('\n').slice(-3).join(' ')
      this.deaths.push(`process ${this.port} ended by itself (${child.signalCode ?? child.exitCode}): ${last}`)
    }
    if (lives(child)) child.once('exit', note)
    else note()
  }
}

function lives(child: ChildProcess): boolean {
  return child.exitCode === null && child.signalCode === null
}

async function answers(url: string): Promise<boolean> {
  const answer = await fetch(`${url}/api/health`, { signal: AbortSignal.timeout(5_000) }).catch(() => null)
  await answer?.body?.cancel()
  return answer?.status === 200
}

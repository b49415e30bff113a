import type { Job, WorkerEvents } from 'graphile-worker'
import { fullLanes, mainLanes } from './lanes.ts'

/** Lets workers fetch jobs one after another. Two that fetched at once could both take the last place of a lane. */
export class FetchTurns {
  readonly #running = new Set<Job>()
  readonly #waiting: ((lanesToSkip: string[]) => void)[] = []
  readonly #onAllDone: (() => void)[] = []
  #fetching = 0
  #isEnding = false

  constructor(events: WorkerEvents) {
    events.on('job:start', ({ job }) => {
      this.#running.add(job)
      this.#endFetch()
    })
    events.on('worker:getJob:empty', () => this.#endFetch())
    events.on('worker:getJob:error', () => this.#endFetch())
    events.on('job:complete', ({ job }) => this.#running.delete(job))
  }

  /** Waits for a worker's turn, and returns the lanes from which it may take no job. */
  take(): Promise<string[]> {
    const { promise, resolve } = Promise.withResolvers<string[]>()
    this.#waiting.push(resolve)
    this.#giveTurns()
    return promise
  }

  /** For a run that is ending. Its workers skip all lanes and wait for no turn, or each would wait for a lost database in turn. */
  end(): void {
    this.#isEnding = true
    this.#giveTurns()
  }

  /** Resolves when no worker is fetching. A fetch that began before shutdown can still lock a job, so unlock jobs only then. */
  allDone(): Promise<void> {
    return new Promise((resolve) => void (this.#fetching === 0 ? resolve() : this.#onAllDone.push(resolve)))
  }

  #giveTurns(): void {
    while (this.#waiting.length > 0 && (this.#fetching === 0 || this.#isEnding)) {
      this.#fetching += 1
      this.#waiting.shift()?.(this.#lanesToSkip())
    }
  }

  #lanesToSkip(): string[] {
    if (this.#isEnding) return mainLanes
    return fullLanes([...this.#running].map(({ flags }) => Object.keys(flags ?? {})))
  }

  #endFetch(): void {
    this.#fetching -= 1
    this.#giveTurns()
    if (this.#fetching === 0) for (const resolve of this.#onAllDone.splice(0)) resolve()
  }
}

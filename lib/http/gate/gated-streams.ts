import type { ServerResponse } from 'node:http'
import { isSiteClosed } from '#lib/auth/site-access'
import { log } from '#lib/log'
import { listen } from '#lib/realtime/notify-and-listen'
import { findMemberId, hasNoCredentials } from './gate.ts'

const newStreamsEveryMs = 1_000
/** Sessions also expire, and access tokens are revoked, without a notification. */
const allStreamsEveryMs = 60_000

/**
 * The gate decides once for a request, but a stream stays open for hours. This cuts off those that would no longer pass,
 * because the site is now for members only, or their member has signed out or is blocked.
 */
export class GatedStreams {
  /** Each open answer with its member's id. Null if it has not been checked since the last change that concerns it. */
  readonly #members = new Map<ServerResponse, string | null>()
  readonly #cleanups: (() => void)[]
  #changes = 0
  #isChecking = false

  constructor() {
    const checkAll = () => this.#checkAgain(() => true)
    const timers = [
      setInterval(() => void this.#cutOffStrangers(), newStreamsEveryMs).unref(),
      setInterval(checkAll, allStreamsEveryMs).unref(),
    ]

    this.#cleanups = [
      listen('quorum_access', checkAll, checkAll),
      listen('quorum_person', (changedId) => this.#checkAgain((id) => id === changedId), checkAll),
      () => timers.forEach(clearInterval),
    ]
  }

  add(response: ServerResponse): void {
    if (response.destroyed) return

    this.#members.set(response, null)
    response.once('close', () => this.#members.delete(response))
  }

  stop(): void {
    for (const cleanup of this.#cleanups) cleanup()
  }

  #checkAgain(isConcerned: (memberId: string) => boolean): void {
    this.#changes += 1
    for (const [response, id] of this.#members) if (id !== null && isConcerned(id)) this.#members.set(response, null)

    void this.#cutOffStrangers()
  }

  async #cutOffStrangers(): Promise<void> {
    try {
      if (this.#members.size === 0 || !(await isSiteClosed())) return

      // These need no query, so they don't wait behind those of members.
      for (const response of this.#members.keys()) if (hasNoCredentials(response.req)) response.destroy()
      await this.#checkOneByOne()
    } catch (error) {
      // The next round comes in a second, so a higher level would fill the log during an outage.
      log().debug({ err: error }, 'could not check the open streams')
    }
  }

  /** One query at a time, so that a full room doesn't take all of the pool's connections. */
  async #checkOneByOne(): Promise<void> {
    if (this.#isChecking) return
    this.#isChecking = true

    try {
      for (const [response, id] of this.#members) if (id === null) await this.#check(response)
    } finally {
      this.#isChecking = false
    }
  }

  async #check(response: ServerResponse): Promise<void> {
    const changes = this.#changes
    const id = await findMemberId(response.req)

    // After a change during the look-up, the stream stays unchecked for the next round.
    if (id === null) response.destroy()
    else if (changes === this.#changes && this.#members.has(response)) this.#members.set(response, id)
  }
}

import { setTimeout as wait } from 'node:timers/promises'
import type { Liveness } from '#lib/db/liveness-check'
import { StuckConnections } from '#lib/db/stuck-connections'
import type { RequestContext } from '#lib/http/request-context'
import { sendOutagePage } from '#lib/http/response/send-outage-page'
import { log } from '#lib/log'
import { isStopping } from './shutdown-flag.ts'

/** With one pause and the four seconds of a check, this leaves four of ten seconds for a busy server and the browser. */
const slowPageMs = 1_000
const pauseMs = 1_000

/**
 * Shows the outage page while the database is frozen, which fails no query. Queries have no time limit, because imports
 * and jobs share the pool with pages. Instead, while a page is slow, this checks whether the database answers at all.
 */
export class OutageWatch {
  readonly #checkLiveness: () => Promise<Liveness>
  readonly #slowPages = new Set<RequestContext>()
  readonly #stuckConnections = new StuckConnections()
  #isChecking = false
  #isFrozen = false

  constructor(checkLiveness: () => Promise<Liveness>) {
    this.#checkLiveness = checkLiveness
  }

  /** Answers with the outage page if the database freezes before the page is sent, and at once if it is frozen now. */
  watch(page: RequestContext): void {
    if (this.#isFrozen) return void sendOutagePage(page)

    const timer = setTimeout(() => this.#addSlowPage(page), slowPageMs).unref()
    page.response.once('close', () => clearTimeout(timer))
  }

  #addSlowPage(page: RequestContext): void {
    if (this.#isFrozen) return void sendOutagePage(page)

    this.#slowPages.add(page)
    if (!this.#isChecking) void this.#checkWhileInDoubt()
  }

  async #checkWhileInDoubt(): Promise<void> {
    this.#isChecking = true

    while (this.#isInDoubt() && !isStopping()) {
      await this.#check()
      await wait(pauseMs, null, { ref: false })
    }

    this.#isChecking = false
  }

  #isInDoubt(): boolean {
    for (const page of this.#slowPages) if (!isWaiting(page)) this.#slowPages.delete(page)

    return this.#isFrozen || this.#slowPages.size > 0 || this.#stuckConnections.hasSuspects
  }

  async #check(): Promise<void> {
    const { answers, idleBackends } = await this.#checkLiveness()
    if (!answers && !this.#isFrozen) log().error('the database does not answer; pages show the outage until it does')

    this.#isFrozen = !answers
    if (this.#isFrozen) for (const page of this.#slowPages) sendOutagePage(page)

    this.#stuckConnections.closeConfirmed(idleBackends)
  }
}

function isWaiting({ response }: RequestContext): boolean {
  return !response.headersSent && !response.req.socket.destroyed
}

import type { IncomingMessage, ServerResponse } from 'node:http'
import { t } from '#lib/translation/t'

const defaultSize = { atOnce: 8, maxWaiting: 300 }
/** A request frees its render slot after this many ms even if unfinished, so that a slow one cannot block the queue. */
const maxSlotMs = 2_000

type RenderRequest = { request: IncomingMessage; response: ServerResponse; begin: () => Promise<void> }

/** Renders a few pages at a time, in order, so that boards stay fast under load. Skips clients that disconnected. */
export class RenderQueue {
  readonly #waiting: RenderRequest[] = []
  readonly #size: typeof defaultSize
  #busy = 0

  constructor(size = defaultSize) {
    this.#size = size
  }

  /** Queues a request, unless it has got the outage page. Pipelined requests on one connection start one after another. */
  enqueue(turn: RenderRequest): void {
    const { response } = turn
    if (response.writableEnded) return

    if (!response.socket) response.once('socket', () => this.enqueue(turn))
    else if (this.#waiting.length >= this.#size.maxWaiting) sendOverloadedResponse(response)
    else {
      this.#waiting.push(turn)
      this.#next()
    }
  }

  #next(): void {
    while (this.#busy < this.#size.atOnce) {
      const turn = this.#waiting.shift()
      if (!turn) return

      const { request, response } = turn
      if (!request.socket.destroyed && !response.destroyed && !response.writableEnded) this.#begin(turn)
    }
  }

  #begin({ begin }: RenderRequest): void {
    this.#busy += 1
    let over = false
    const end = () => {
      clearTimeout(timer)
      if (over) return
      over = true
      this.#busy -= 1
      // Start the next render only after pending events, so that clients that have disconnected are noticed first.
      setImmediate(() => this.#next())
    }
    const timer = setTimeout(end, maxSlotMs).unref()
    begin().then(end, end)
  }
}

function sendOverloadedResponse(response: ServerResponse): void {
  const headers = { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store', 'retry-after': '5' }
  response.writeHead(503, headers).end(`${t('We’re very busy right now. Try again in five seconds.')}\n`)
}

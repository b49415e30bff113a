import type { IncomingMessage, ServerResponse } from 'node:http'
import { beforeEnd, beforeHeaders } from './patches.ts'

/**
 * How many bytes of an unread request body we read and discard, and for how many ms. The size is the most that a proxy
 * passes on (lib/cli/deploy). If we closed the connection sooner, the proxy would answer 502 instead of our error.
 */
const maxDrainBytes = 40_000_000
const maxDrainMs = 2_000

/**
 * Closes the connection after the response if the request's body was not fully read. Otherwise the unread bytes would
 * be parsed as the next request, which behind a proxy may be another client's (RFC 9112, 9.3). Before closing, it
 * discards those bytes up to a limit, because a client that is cut off while sending never reads the response (9.6).
 */
export function closeIfBodyUnread(request: IncomingMessage, response: ServerResponse): void {
  const { headers } = request
  if (headers['transfer-encoding'] === undefined && !Number(headers['content-length'])) return

  const close = () => {
    if (!request.complete && !response.headersSent) response.setHeader('Connection', 'close')
  }
  beforeHeaders(response, close)
  beforeEnd(response, () => {
    close()
    return drainBody(request)
  })
}

async function drainBody(request: IncomingMessage): Promise<void> {
  if (request.complete || request.destroyed) return
  const { promise, resolve } = Promise.withResolvers<void>()
  const timer = setTimeout(resolve, maxDrainMs)
  let left = maxDrainBytes
  request.unpipe()
  request.on('data', (chunk: Buffer) => {
    left -= chunk.length
    if (left < 0) resolve()
  })
  for (const event of ['end', 'close', 'error']) request.once(event, () => resolve())
  request.resume()
  await promise
  clearTimeout(timer)
}

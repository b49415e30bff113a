import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { internalClientOf } from '#lib/http/internal-request'
import { pathOf } from '#lib/http/request-url-and-headers'
import { isApiPath, isBoardCommandsPath, isBoardStreamPath, isNextPath } from '#lib/path-classes'
import { sharedMetrics } from './prometheus-metrics.ts'

/** The diagnostics channel on which Node publishes each request, before the server's listeners see it. */
const requestStartChannel = 'http.server.request.start'

/** Starts timing the requests that this process answers. Returns a function that stops the timing. */
export function measureRequests(): () => void {
  subscribe(requestStartChannel, timeRequest)
  return () => unsubscribe(requestStartChannel, timeRequest)
}

function timeRequest(message: unknown): void {
  const { request, response } = message as { request: IncomingMessage; response: ServerResponse }
  const kind = requestKindOf(request)
  // Skip streams, and internal requests, whose time is already part of the request that caused them.
  if (kind === 'stream' || internalClientOf(request) !== null) return
  const stop = sharedMetrics().requests.startTimer({ kind })
  response.once('finish', () => stop({ status: response.statusCode }))
}

function requestKindOf({
  method,
  url = '/',
}: IncomingMessage): 'stream' | 'command' | 'api' | 'static' | 'form' | 'page' {
  const path = pathOf(url)
  if (isBoardStreamPath(path)) return 'stream'
  if (isBoardCommandsPath(path)) return 'command'
  if (isApiPath(path)) return 'api'
  if (isNextPath(path)) return 'static'
  return method === 'POST' ? 'form' : 'page'
}

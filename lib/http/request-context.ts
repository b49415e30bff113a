import { AsyncLocalStorage } from 'node:async_hooks'
import type { ServerResponse } from 'node:http'
import { isDiskFull } from '#lib/db/disk-space'
import { outageChannel } from '#lib/db/outage'
import { singleton } from '#lib/singleton'

/** Data about the current request, which our HTTP server sets before it passes the request to Next. */
export type RequestContext = {
  response: ServerResponse
  /** The client's IP address: the socket's, or the one reported by a trusted proxy. */
  address: string
  /** Whether the client is on this machine and not a proxy. */
  loopback: boolean
  /** The nonce of this response's Content-Security-Policy. */
  nonce: string
  /** Set once our code has read the session. Server actions change no data before that point. */
  identified?: boolean
  /** Set if the database was unavailable. */
  outage?: boolean
  /** Set if the database was unavailable because its disk is full. */
  diskFull?: boolean
}

const requests = singleton('requests', () => {
  // Flag the current request on a database outage, so that its page answers 503 instead of 500.
  outageChannel.subscribe((error) => {
    const context = findRequestContext()
    if (context) Object.assign(context, { outage: true, diskFull: isDiskFull(error) })
  })

  return new AsyncLocalStorage<RequestContext>()
}).value

export function withRequestContext<T>(context: RequestContext, work: () => T): T {
  return requests.run(context, work)
}

/** The current request. Throws outside of one. */
export function requireRequestContext(): RequestContext {
  const context = requests.getStore()
  if (!context) throw new Error('There is no current request: this must run inside one that our own server handles.')
  return context
}

export function findRequestContext(): RequestContext | undefined {
  return requests.getStore()
}

/** Sets the status of the page being rendered, such as a 404 with a body. Call it before anything is sent. */
export function setResponseStatus(code: number): void {
  const { response } = requireRequestContext()
  if (!response.headersSent) response.statusCode = code
}

function setHeader(name: string, value: string): void {
  const { response } = requireRequestContext()
  if (!response.headersSent) response.setHeader(name, value)
}

/** For pages opened from emailed links: keeps them out of search indexes, and their tokens out of Referer headers. */
export function setTokenPagePrivacyHeaders(): void {
  setHeader('X-Robots-Tag', 'noindex')
  setHeader('Referrer-Policy', 'same-origin')
  setHeader('Cache-Control', 'no-store')
}

import { randomBytes, timingSafeEqual } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import type { RequestContext } from './request-context.ts'

// After a server action, Next requests the next page from this server and copies the headers of the action's request.
// Our request handler adds a secret header to every request that it has checked. A request that arrives with that
// header is therefore internal, and is not checked again.

const header = 'x-quorum-inside'
const key = randomBytes(24).toString('base64url')

export type Client = Pick<RequestContext, 'address' | 'loopback'>

/** If this process sent the request to itself, the original client; otherwise null. */
export function internalClientOf(request: IncomingMessage): Client | null {
  const value = request.headers[header]
  if (typeof value !== 'string' || value.length < key.length) return null
  const given = Buffer.from(value.slice(0, key.length))
  if (given.length !== key.length || !timingSafeEqual(given, Buffer.from(key))) return null

  const [place, address = ''] = value.slice(key.length).split(';')
  return { address, loopback: place === 'local' }
}

/** Adds the secret header to a request, replacing any value that the client sent. */
export function addInternalRequestHeader(request: IncomingMessage, client: Client): void {
  Object.assign(request.headers, internalRequestHeadersFor(client))
}

export function internalRequestHeadersFor({ address, loopback }: Client): Record<string, string> {
  return { [header]: `${key}${loopback ? 'local' : 'remote'};${address}` }
}

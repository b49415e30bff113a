import { randomBytes, timingSafeEqual } from 'node:crypto'
import type { IncomingMessage } from 'node:http'

// After a server action, Next requests the next page from this server and copies the headers of the action's request.
// Our request handler adds a secret header to every request that it has checked. A request that arrives with that
// header is therefore internal, and is not checked again.

const header = 'x-quorum-inside'
const key = randomBytes(24).toString('base64url')

/** A placeholder for the client's IP address, used when the page cache renders a page for a client on this machine. */
export const thisMachine = 'this-machine'

/** If this process sent the request to itself, the IP address of the original client; otherwise null. */
export function internalClientAddress(request: IncomingMessage): string | null {
  const value = request.headers[header]
  if (typeof value !== 'string' || value.length < key.length) return null
  const given = Buffer.from(value.slice(0, key.length))
  if (given.length !== key.length || !timingSafeEqual(given, Buffer.from(key))) return null
  return value.slice(key.length)
}

/** Adds the secret header to a request, replacing any value that the client sent. */
export function addInternalRequestHeader(request: IncomingMessage, address: string): void {
  Object.assign(request.headers, internalRequestHeadersFor(address))
}

export function internalRequestHeadersFor(address: string): Record<string, string> {
  return { [header]: `${key}${address}` }
}

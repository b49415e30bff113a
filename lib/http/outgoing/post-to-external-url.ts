import http from 'node:http'
import https from 'node:https'
import { readFirstBytes } from '#lib/http/read-first-bytes'
import { resolveHost, resolveInternalHost } from './dns.ts'
import { addressCheckingLookup, isPrivateHost, isPublicAddress, notPublicError } from './public-ip-check.ts'

/** The timeout for the whole request, in ms. */
const timeoutMs = 15_000

/** How many bytes of the response are read. */
const maxBytes = 4_096

/**
 * Sends a POST request to a URL that an organizer entered. Connects only to public IP addresses, and follows no
 * redirects.
 * @param isAllowedHost - whether the operator has allowed this host, even if its address is private
 */
export async function postToExternalUrl(
  url: string,
  headers: Record<string, string>,
  body: string,
  isAllowedHost: boolean,
): Promise<{ status: number; text: string; retryAfter: string }> {
  const target = new URL(url)
  if (!isAllowedHost && isPrivateHost(target.hostname)) throw notPublicError()
  const lookup = isAllowedHost
    ? addressCheckingLookup(() => true, resolveInternalHost)
    : addressCheckingLookup(isPublicAddress, resolveHost)
  const client = target.protocol === 'https:' ? https : http
  // Uses a new HTTP agent, so that this request shares no connection or proxy with other requests.
  const agent = new client.Agent({ keepAlive: false })
  const signal = AbortSignal.timeout(timeoutMs)
  try {
    return await new Promise((resolve, reject) => {
      const all = { ...headers, 'content-length': String(Buffer.byteLength(body)) }
      const request = client.request(target, { method: 'POST', headers: all, agent, signal, lookup })
      request.on('error', reject)
      request.on('response', (response) => {
        const retryAfter = response.headers['retry-after'] ?? ''
        readFirstBytes(response, maxBytes).then(
          (bytes) => resolve({ status: response.statusCode ?? 0, text: bytes.toString(), retryAfter }),
          reject,
        )
      })
      request.end(body)
    })
  } catch (error) {
    if (signal.aborted) throw Object.assign(new Error('The request took too long.'), { code: 'ETIMEDOUT' })
    throw error
  } finally {
    agent.destroy()
  }
}

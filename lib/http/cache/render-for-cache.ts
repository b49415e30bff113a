import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { internalRequestHeadersFor } from '#lib/http/internal-request'
import { themeCookie } from '#lib/http/theme-cookie'
import type { PageKey, RenderedPage } from './page-cache.ts'

/** The response headers that come from Next and are cached. Our request handler sets the others for each response. */
const cachedHeaderNames = ['content-type', 'cache-control', 'vary', 'link', 'etag']
const timeoutMs = 10_000

/** Requests the page from this server as an anonymous visitor. Null unless the answer is a 200 that sets no cookie. */
export async function renderPageForCache(
  origin: string,
  { path, theme, loopback }: PageKey,
): Promise<RenderedPage | null> {
  const [cookie = ''] = theme === 'system' ? [] : themeCookie(theme).split(';')
  const headers = { ...internalRequestHeadersFor({ address: '', loopback }), ...(cookie && { cookie }) }
  // Use a new connection, so that no proxy from the environment applies and none stays open when the server stops.
  const request = get(origin, { path, headers, agent: false, signal: AbortSignal.timeout(timeoutMs) })
  const [answer] = (await once(
    request.on('error', () => undefined),
    'response',
  )) as [IncomingMessage]
  const body = await buffer(answer)
  const [, nonce] = /'nonce-([^']+)'/.exec(String(answer.headers['content-security-policy'])) ?? []
  if (answer.statusCode !== 200 || answer.headers['set-cookie'] || !nonce) return null
  const cachedHeaders = cachedHeaderNames.flatMap((name) =>
    answer.headers[name] ? [[name, String(answer.headers[name])]] : [],
  )
  return { body, headers: Object.fromEntries(cachedHeaders), nonce }
}

import type { IncomingMessage, ServerResponse } from 'node:http'
import { LRUCache } from 'lru-cache'
import { readCookie } from '#lib/auth/cookies'
import { hasSeatCookie } from '#lib/auth/seat-cookie'
import { hasAnyCodeCookie } from '#lib/http/code-cookie'
import type { Theme } from '#lib/http/color-themes'
import { matchesEtag } from '#lib/http/feed-response'
import { hasInvitationCookie } from '#lib/http/invitation-cookie'
import type { RequestContext } from '#lib/http/request-context'
import { acceptsEncoding, pathOf } from '#lib/http/request-url-and-headers'
import { themeOf } from '#lib/http/theme-cookie'
import { isCachedPagePath, isDrawnPicturePath } from '#lib/path-classes'
import { isTrackingParameter } from '#lib/tracking'
import { NonceText } from './gzip-with-nonce.ts'

/**
 * The path under which this URL's response is cached. Null if the path is not cacheable, or if the URL has any query
 * parameter that a route may read. None reads tracking parameters or a picture's version, so these share one entry.
 */
function cachedPathOf(url: string): { path: string; isPicture: boolean } | null {
  const path = pathOf(url)
  const isPicture = isDrawnPicturePath(path)
  if (!isPicture && !isCachedPagePath(path)) return null

  const isIgnored = (name: string) => isTrackingParameter(name) || (isPicture && name === 'v')
  return [...new URLSearchParams(url.slice(path.length)).keys()].every(isIgnored) ? { path, isPicture } : null
}

/** A cached page is rendered from these values alone, so it can contain nothing personal. */
export type PageKey = { path: string; theme: Theme; loopback: boolean }

/** A page or picture and its headers, with the nonce that they were rendered with. */
export type RenderedPage = { body: Buffer; headers: Record<string, string>; nonce: string }

type Sources = {
  /** Renders a page. Null unless the response is a 200 that sets no cookie. */
  render(key: PageKey): Promise<RenderedPage | null>
  /** Resolves to true if every database change committed so far has already invalidated the cache. */
  caughtUp(): Promise<boolean>
}

/** How long a page is cached, in ms. Pages also change without a database write, such as when an event ends. */
export const pageTtlMs = 2_000
export const maxCachedPages = 128
const maxPageLength = 500_000

/** A cached response. Its body is a plain Buffer for a PNG or JPEG, which has no nonce and is already compressed. */
type Page = { body: NonceText | Buffer; headers: RenderedPage['headers']; nonce: string }
/** A cache entry. `began` is null while the entry waits for the page's previous render to finish. */
type CacheEntry = { page: Promise<Page | null>; began: { generation: number; at: number } | null }

/**
 * An in-memory cache of pages for visitors without a cookie for a session, a seat or a code, and of covers and link
 * previews for everyone. It never serves a response that is older than the last change in the database.
 */
export class PageCache {
  /** Read with `peek`, so that a full cache evicts the entry that was rendered longest ago. */
  readonly #entries = new LRUCache<string, CacheEntry>({ max: maxCachedPages })
  readonly #sources: Sources
  #generation = 0

  constructor(sources: Sources) {
    this.#sources = sources
  }

  /** Invalidates all pages, including those that are being rendered. */
  invalidate(): void {
    this.#generation += 1
  }

  /** Answers the request from the cache if possible. If it returns false, the caller renders the page as usual. */
  async answer(request: IncomingMessage, context: RequestContext): Promise<boolean> {
    const { response, loopback, nonce } = context
    const key = pageCacheKeyOf(request, loopback)
    // Skips pipelined requests (their response has no socket yet), because cached responses would pile up in memory.
    if (!key || !response.socket) return false
    const name = JSON.stringify(key)
    if (!this.#entries.has(name)) {
      // Cache a path only after it has answered 200. Filling the cache takes an extra render, wasted on a made-up URL.
      response.once('finish', () => response.statusCode === 200 && this.#admit(name))
      return false
    }
    const page = (await this.#sources.caughtUp()) && (await this.#current(name, key))
    if (page) sendCachedPage(request, response, page, nonce)
    return Boolean(page)
  }

  #admit(name: string): void {
    if (!this.#entries.has(name))
      this.#entries.set(name, { page: Promise.resolve(null), began: { generation: -1, at: 0 } })
  }

  #current(name: string, key: PageKey): Promise<Page | null> | null {
    const last = this.#entries.peek(name)
    if (!last) return null
    const { began } = last
    if (!began || (began.generation === this.#generation && performance.now() - began.at < pageTtlMs)) return last.page
    const render = async () => {
      slot.began = { generation: this.#generation, at: performance.now() }
      const rendered = await this.#sources.render(key).catch(() => null)
      if (rendered && rendered.body.length <= maxPageLength) return toCachedPage(rendered)
      this.#entries.delete(name)
      return null
    }
    const slot: CacheEntry = { page: last.page.then(render), began: null }
    this.#entries.set(name, slot)
    return slot.page
  }
}

function pageCacheKeyOf({ method, url = '', headers }: IncomingMessage, loopback: boolean): PageKey | null {
  const found = cachedPathOf(url)
  if (method !== 'GET' || found === null || headers.rsc !== undefined) return null
  const { path, isPicture } = found
  if (isPicture) return { path, theme: 'system', loopback: false }
  const cookie = headers.cookie ?? null
  if (headers.authorization !== undefined || readCookie(cookie, 'session') !== null) return null
  if (hasSeatCookie(cookie) || hasInvitationCookie(cookie) || hasAnyCodeCookie(cookie)) return null
  return { path, theme: themeOf(cookie), loopback }
}

function toCachedPage({ body, headers, nonce }: RenderedPage): Page {
  const isBinary = /^image\/(?!svg)/.test(headers['content-type'] ?? '')
  return { body: isBinary ? body : new NonceText(body.toString(), nonce), headers, nonce }
}

function sendCachedPage(request: IncomingMessage, response: ServerResponse, page: Page, nonce: string): void {
  for (const [name, value] of Object.entries(page.headers))
    response.setHeader(name, value.replaceAll(page.nonce, nonce))
  const { etag } = page.headers
  if (etag && matchesEtag(request.headers['if-none-match'], etag)) return void response.writeHead(304).end()
  let { body } = page
  if (body instanceof NonceText) {
    const zipped = acceptsEncoding(request, 'gzip')
    if (zipped) response.setHeader('Content-Encoding', 'gzip')
    body = body[zipped ? 'gzipped' : 'plain'](Buffer.from(nonce))
  }
  response.writeHead(200, { 'content-length': body.length }).end(body)
}

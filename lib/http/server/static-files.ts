import { existsSync, readdirSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { extname, join } from 'node:path'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { pathOf } from '#lib/http/request-url-and-headers'

// Not translated in this file: it answers requests for scripts and styles.

const contentTypes: Record<string, string> = {
  '.js': 'application/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.woff2': 'font/woff2',
  '.woff': 'font/woff',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
}
const compressible = new Set(['.js', '.css', '.svg'])

/** A file below /_next/static/, without `..` segments. */
const staticPathPattern = /^\/_next\/(static(?:\/(?!\.)[\w.~[\]-]+)+)$/

type StaticFile = { type: string; plain: Buffer; gzipped: Buffer | null }

/** Answers requests below /_next/static/; resolves to false for others. */
export type StaticFileHandler = (request: IncomingMessage, response: ServerResponse) => Promise<boolean>

/**
 * Serves the static files of this build and of earlier ones, so that pages opened before an upgrade can still load
 * their chunks. The names contain a hash, so each file is read and compressed only once. Next would do that for each
 * request, which for a new visitor takes longer than rendering the page.
 * @param builds - the folder that contains all builds
 */
export function makeStaticFileHandler(build: string, builds: string): StaticFileHandler {
  const cache = new Map<string, Promise<StaticFile>>()
  const find = (path: string) => {
    const own = join(build, path)
    if (existsSync(own)) return own
    return readdirSync(builds)
      .map((name) => join(builds, name, path))
      .find((file) => existsSync(file))
  }
  const loadIntoCache = (path: string) => {
    const found = find(path)
    if (found === undefined) return undefined
    const file = loadStaticFile(found)
    cache.set(path, file)
    file.catch(() => cache.delete(path))
    return file
  }
  return async (request, response) => {
    const url = pathOf(request.url ?? '/')
    if (!url.startsWith('/_next/static/')) return false
    const [, path = ''] = staticPathPattern.exec(decodeURIComponent(url)) ?? []
    const file = extname(path) === '' ? undefined : (cache.get(path) ?? loadIntoCache(path))
    if (file) sendStaticFile(request, response, await file)
    else
      response
        .writeHead(404, { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' })
        .end('Not Found')
    return true
  }
}

async function loadStaticFile(file: string): Promise<StaticFile> {
  const plain = await readFile(file)
  const end = extname(file)
  const gzipped = compressible.has(end) ? await promisify(gzip)(plain) : null
  return { type: contentTypes[end] ?? 'application/octet-stream', plain, gzipped }
}

/** All files share one ETag, because the content at a URL never changes. */
const etag = 'W/"1"'

function sendStaticFile({ method, headers }: IncomingMessage, response: ServerResponse, file: StaticFile): void {
  response.setHeader('Cache-Control', 'public, max-age=31536000, immutable')
  response.setHeader('ETag', etag)
  if (file.gzipped) response.setHeader('Vary', 'Accept-Encoding')
  if (headers['if-none-match'] === etag) {
    response.writeHead(304).end()
    return
  }
  const gzipped = /\bgzip\b/.test(String(headers['accept-encoding'])) ? file.gzipped : null
  const body = gzipped ?? file.plain
  if (gzipped) response.setHeader('Content-Encoding', 'gzip')
  response.writeHead(200, { 'content-type': file.type, 'content-length': body.length })
  response.end(method === 'HEAD' ? undefined : body)
}

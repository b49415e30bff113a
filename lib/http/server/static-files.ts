import { existsSync, readdirSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { extname, join } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress, gzip } from 'node:zlib'
import { acceptsEncoding, pathOf } from '#lib/http/request-url-and-headers'
import type { Handler } from './request-handler.ts'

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

/** A file's path within its build, without `..` segments. */
const filePattern = /^static(?:\/(?!\.)[\w.~[\]-]+)+$/

/** The encodings of a compressible file, the smallest first. */
const encodings = ['br', 'gzip'] as const

type StaticFile = { type: string; plain: Buffer; compressed: { [Name in (typeof encodings)[number]]?: Buffer } }

/**
 * Serves /_next/static/ from this build and from earlier ones, so that pages opened before an upgrade can still load
 * their chunks. The names contain a hash, so each file is read and compressed only once. Next would do that for each
 * request, which for a new visitor takes longer than rendering the page.
 * @param builds - the folder that contains all builds
 */
export function makeStaticFileHandler(build: string, builds: string): Handler {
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
    const [path = ''] = filePattern.exec(decodeURIComponent(url).slice('/_next/'.length)) ?? []
    const file = extname(path) === '' ? undefined : (cache.get(path) ?? loadIntoCache(path))
    if (file) sendStaticFile(request, response, await file)
    else
      response
        .writeHead(404, { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' })
        .end('Not Found')
  }
}

/** Chromium compiles such a script in the background as it arrives, instead of each function at its first call. */
const compileHint = Buffer.from('//# allFunctionsCalledOnLoad\n')

async function loadStaticFile(path: string): Promise<StaticFile> {
  const extension = extname(path)
  const type = contentTypes[extension] ?? 'application/octet-stream'
  const stored = await readFile(path)
  const plain = extension === '.js' ? Buffer.concat([compileHint, stored]) : stored
  const file: StaticFile = { type, plain, compressed: {} }
  if (!compressible.has(extension)) return file

  file.compressed.gzip = await promisify(gzip)(file.plain)
  addBrotliLater(file)
  return file
}

let brotliQueue = Promise.resolve()

/**
 * Brotli takes up to a second for a file, so clients get gzip until it is done. Files take turns, or they would occupy
 * all the threads that Node also reads files and compresses pages with.
 */
function addBrotliLater(file: StaticFile): void {
  brotliQueue = brotliQueue
    .then(async () => {
      file.compressed.br = await promisify(brotliCompress)(file.plain)
    })
    .catch(() => undefined)
}

/** All files share one ETag, because the content at a URL never changes. */
const etag = 'W/"1"'

function sendStaticFile(request: IncomingMessage, response: ServerResponse, file: StaticFile): void {
  response.setHeader('Cache-Control', 'public, max-age=31536000, immutable')
  response.setHeader('ETag', etag)
  if (file.compressed.gzip) response.setHeader('Vary', 'Accept-Encoding')
  if (request.headers['if-none-match'] === etag) {
    response.writeHead(304).end()
    return
  }

  const encoding = encodings.find((name) => file.compressed[name] && acceptsEncoding(request, name))
  const body = (encoding && file.compressed[encoding]) ?? file.plain
  if (encoding) response.setHeader('Content-Encoding', encoding)
  response.writeHead(200, { 'content-type': file.type, 'content-length': body.length })
  response.end(request.method === 'HEAD' ? undefined : body)
}

import type { IncomingMessage } from 'node:http'
import { isApiPath } from '#lib/path-classes'

/** The part of a `Request` that handlers read. A route that bypasses Next gets no more, since a whole one is slow to make. */
export type ApiRequest = Pick<Request, 'method' | 'url' | 'signal'> & {
  headers: Pick<Headers, 'get'>
  body: AsyncIterable<Uint8Array> | Iterable<Uint8Array> | null
}

export function pathOf(url: string): string {
  return url.split('?')[0] ?? ''
}

export function isApiUrl(url: string): boolean {
  return isApiPath(pathOf(url))
}

/** Whether the body is multipart, as in the form of a server action. */
export function isMultipart(request: Pick<IncomingMessage, 'headers'>): boolean {
  return (request.headers['content-type'] ?? '').trimStart().toLowerCase().startsWith('multipart/')
}

export function headerOf(request: Pick<IncomingMessage, 'headers'>, name: string): string | null {
  const value = request.headers[name]
  return typeof value === 'string' ? value : null
}

/** Whether Accept-Encoding names this encoding, and doesn't refuse it with `q=0`. */
export function acceptsEncoding(request: Pick<IncomingMessage, 'headers'>, encoding: string): boolean {
  return (headerOf(request, 'accept-encoding') ?? '').split(',').some((entry) => {
    const [name, weight = 'q=1'] = entry.split(';').map((part) => part.trim().toLowerCase())
    return name === encoding && Number(weight.slice('q='.length)) > 0
  })
}

/** A request's headers, as the Fetch API takes them. */
export function webHeadersOf({ headers }: Pick<IncomingMessage, 'headers'>): [string, string][] {
  return Object.entries(headers).map(([name, value]) => [name, String(value)])
}

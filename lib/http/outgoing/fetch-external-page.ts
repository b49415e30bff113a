import http, { type IncomingMessage } from 'node:http'
import https from 'node:https'
import { readFirstBytes } from '#lib/http/read-first-bytes'
import { type Resolve, resolveHost } from './dns.ts'
import { addressCheckingLookup, isPrivateHost, isPublicAddress, notPublicError } from './public-ip-check.ts'

// Not translated in this file: callers use only the codes of these errors.

/** The limits on redirects and header bytes, as in browsers. Node's default for headers is only 16 KB. */
const [maxRedirects, maxHeaderSize] = [20, 262_144]
const redirectStatuses = new Set([301, 302, 303, 307, 308])

export type FetchLimits = {
  allows: (address: string) => boolean
  resolve: Resolve
  /** The timeout for the whole request, including redirects, in ms. */
  timeoutMs: number
  /** How much of a page is read, in bytes. */
  maxBytes: number
}

const defaultLimits: FetchLimits = {
  allows: isPublicAddress,
  resolve: resolveHost,
  timeoutMs: 5_000,
  maxBytes: 1_000_000,
}

/** The final response after redirects. `body` is the start of an HTML page, and empty for other types. */
export type ExternalPage = { status: number; contentType: string; body: Buffer }

const errorWithCode = (message: string, code: string) => Object.assign(new Error(message), { code })

/**
 * Fetches a URL that a member entered. Connects only to public IP addresses, also after each redirect.
 * @throws an error with a `code`, such as NOT_PUBLIC, ETIMEDOUT, BAD_REDIRECT or ENOTFOUND
 */
export async function fetchExternalPage(url: string, limits: Partial<FetchLimits> = {}): Promise<ExternalPage> {
  const { timeoutMs, maxBytes, ...guard } = { ...defaultLimits, ...limits }
  const signal = AbortSignal.timeout(timeoutMs)
  const cookies: Cookies = new Map()
  try {
    let target: URL | null = new URL(url)
    for (let hop = 0; hop <= maxRedirects && target && /^https?:$/.test(target.protocol); hop++) {
      const response = await sendRequest(target, guard, cookiesFor(cookies, target.hostname), signal)
      try {
        const { statusCode: status = 0, headers } = response
        const { location, 'content-type': contentType = '' } = headers
        if (!redirectStatuses.has(status) || !location)
          return {
            status,
            contentType,
            body: await readFirstBytes(/html/i.test(contentType) ? response : null, maxBytes),
          }
        storeCookies(cookies, target.hostname, headers['set-cookie'])
        target = URL.parse(escapeNonAsciiBytes(location), target)
      } finally {
        response.destroy()
      }
    }
    throw errorWithCode('The redirects lead to no page.', 'BAD_REDIRECT')
  } catch (error) {
    throw signal.aborted ? errorWithCode('The request took too long.', 'ETIMEDOUT') : error
  }
}

/** Percent-encodes as browsers do. Some servers put raw UTF-8 into Location, and Node reads headers as Latin-1. */
const escapeNonAsciiBytes = (header: string) =>
  header.replace(/[\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase()}`)

/** Cookies for one chain of redirects, as some sites redirect until they get one. `scope` is a host or ".domain". */
type Cookies = Map<string, { scope: string; pair: string }>

const matchesHost = (scope: string, host: string) =>
  scope.startsWith('.') ? `.${host}`.endsWith(scope) : host === scope

function storeCookies(cookies: Cookies, host: string, lines: string[] = []): void {
  for (const line of lines) {
    const [pair = ''] = line.split(';')
    const domain = /; *domain=\.?([^;\s]+)/i.exec(line)?.[1]?.toLowerCase()
    const scope = domain ? `.${domain}` : host
    if (matchesHost(scope, host)) cookies.set(`${scope} ${pair.split('=')[0]}`, { scope, pair })
  }
}

const cookiesFor = (cookies: Cookies, host: string) =>
  [...cookies.values()].flatMap(({ scope, pair }) => (matchesHost(scope, host) ? pair : [])).join('; ')

function sendRequest(
  target: URL,
  { allows, resolve }: Pick<FetchLimits, 'allows' | 'resolve'>,
  cookie: string,
  signal: AbortSignal,
): Promise<IncomingMessage> {
  if (isPrivateHost(target.hostname, allows)) throw notPublicError()
  const client = target.protocol === 'https:' ? https : http
  const always = { accept: 'text/html, */*;q=0.5', 'accept-encoding': 'identity', 'user-agent': 'Quorum (library)' }
  const headers = { ...always, ...(cookie && { cookie }) }
  // Don't use Node's shared HTTP agent, so that no connection or proxy of another request is used.
  const options = { headers, agent: false, signal, maxHeaderSize, lookup: addressCheckingLookup(allows, resolve) }
  return new Promise((answered, failed) => client.get(target, options, answered).on('error', failed))
}

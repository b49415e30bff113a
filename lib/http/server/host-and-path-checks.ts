import type { IncomingHttpHeaders } from 'node:http'
import { isIP } from 'node:net'
import type { HttpError } from '#lib/http/response/error-and-redirect-pages'
import { t } from '#lib/translation/t'
import { findProxyHeader } from './untrusted-proxy-warning.ts'

export type Verdict = { go: true } | { redirect: string } | HttpError

const pass: Verdict = { go: true }

const hostName = (host: string) => (host.startsWith('[') ? host.slice(1, host.indexOf(']')) : host.replace(/:\d+$/, ''))
const isLoopbackName = (name: string) => name === '127.0.0.1' || name === 'localhost' || name === '::1'

/** The host in the address bar, from Origin or Referer. Null unless the browser marks the request as same-origin. */
function browserHostOf(headers: IncomingHttpHeaders): string | null {
  const source = headers['sec-fetch-site'] === 'same-origin' ? (headers.origin ?? headers.referer) : undefined
  return source && URL.canParse(source) ? new URL(source).host : null
}

/**
 * Checks the host of a request in local mode. Accepts loopback names, and IP addresses if HOST opens the site to the
 * network. Rejects DNS names, which an attacker could point here (DNS rebinding). Rejects proxied requests, so that a
 * production site that lost its SITE_URL doesn't serve the public in local mode. A proxy is detected by its headers, or
 * by a different host in Origin or Referer.
 * @param listens - the address that the server listens on
 */
export function checkLocalModeHost(
  headers: IncomingHttpHeaders,
  url: string,
  listens: string,
  method: string,
): Verdict {
  const proxied = findProxyHeader(headers)
  if (proxied)
    return refuse(
      403,
      'proxied',
      t(
        'Local mode does not answer requests that a proxy forwarded ({header}). Set SITE_URL to run this site for others.',
        { header: proxied },
      ),
    )
  const host = headers.host ?? ''
  const name = hostName(host)
  const shown = browserHostOf(headers)
  if (shown !== null && shown !== host && !isLoopbackName(hostName(shown)))
    return refuse(
      403,
      'proxied',
      t('Local mode does not answer through a proxy. Set SITE_URL to run this site for others.'),
    )
  if (name === 'localhost' && (method === 'GET' || method === 'HEAD'))
    return { redirect: `http://${host.replace('localhost', '127.0.0.1')}${url}` }
  const opened = listens === '0.0.0.0' || listens === '::' || listens === name
  if (isLoopbackName(name) || (opened && isIP(name) !== 0)) return pass
  return refuse(
    421,
    'foreign-host',
    t('Local mode answers at 127.0.0.1 only. Set SITE_URL to run this site under a name.'),
  )
}

/** Matches `.` and `..` path segments. Browsers resolve them, so a request that has one is disguising its path. */
const dotSegment = /\/(?:\.|%2e){1,2}(?:\/|$)/i

/** Refuses paths that cannot be decoded, which Next would answer with 500, and those with `.` or `..` segments. */
export function checkUrlPath(url: string): Verdict {
  try {
    const path = url.split('?')[0] ?? ''
    decodeURIComponent(path)
    return url.startsWith('/') && !url.includes('%00') && !dotSegment.test(path)
      ? pass
      : refuse(400, 'malformed-address', t('We can’t read that address. Check the link and try again.'))
  } catch {
    return refuse(400, 'malformed-address', t('We can’t read that address. Check the link and try again.'))
  }
}

function refuse(status: number, code: string, message: string): Verdict {
  return { status, code, message }
}

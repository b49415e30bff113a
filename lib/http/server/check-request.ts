import type { IncomingMessage } from 'node:http'
import { posix } from 'node:path'
import type { Env } from '#lib/env'
import { bodyTooLargeMessage, largestTextBody } from '#lib/http/handler/body-limit'
import { ownOrigins, passesOriginCheck } from '#lib/http/origin-check'
import { headerOf, isApiUrl, isMultipart, pathOf } from '#lib/http/request-url-and-headers'
import { methodNotAllowed } from '#lib/http/response/error-and-redirect-pages'
import { isNextInternalPath, isStaticFilePath, takesMultipart, takesPatch, takesPictures } from '#lib/path-classes'
import { t } from '#lib/translation/t'
import { checkLocalModeHost, checkUrlPath, type Verdict } from './host-and-path-checks.ts'

/** The site's settings that the checks need. `files` are the paths of the files in `public/`. */
export type RequestCheckSettings = Pick<Env, 'mode' | 'siteUrl' | 'host'> & { dev: boolean; files: ReadonlySet<string> }

/** The parts of a request that are checked before its body is read. */
export type RequestHead = Pick<IncomingMessage, 'method' | 'headers' | 'httpVersion'>

/** The size limit of a form with a picture, enough for a photo from a phone. next.config.ts has the same limit. */
const uploadLimit = 26 * 1024 * 1024
const pass: Verdict = { go: true }

/** The methods that may reach Next at this URL. A route may take fewer. */
export function allowedMethodsOf(url: string): string[] {
  return ['GET', 'HEAD', 'POST', ...(takesPatch(pathOf(url)) ? ['PATCH'] : []), 'OPTIONS']
}

/** Checks a request before Next sees it, so that client input never causes a 5xx. */
export function checkRequest(request: RequestHead, url: string, site: RequestCheckSettings): Verdict {
  const method = request.method ?? 'GET'
  const methods = allowedMethodsOf(url)
  if (!methods.includes(method)) return methodNotAllowed(methods)
  const address = checkUrlPath(url)
  if (!('go' in address)) return address
  if (site.mode === 'local') {
    const local = checkLocalRequest(request, url, site.host, method)
    if (!('go' in local)) return local
  }
  const path = pathOf(url)
  const decodedPath = posix.normalize(decodeURIComponent(path).replaceAll('\\', '/'))
  if (isNextInternalPath(decodedPath, site.dev))
    return { status: 404, code: 'not-found', message: t('We can’t find that page.') }
  if (isStaticFilePath(path, site.files) && method === 'POST') return methodNotAllowed(['GET', 'HEAD', 'OPTIONS'])
  if (method !== 'POST' && method !== 'PATCH') return pass
  // Handlers under /api check origin and size themselves (lib/http/handler/handle-json-route.ts).
  return isApiUrl(url) ? checkApiRequest(request, path) : checkActionRequest(request, path, site)
}

function checkLocalRequest(request: RequestHead, url: string, host: string, method: string): Verdict {
  // Refuse HTTP/1.0 in local mode. Browsers and API clients use HTTP/1.1, so the sender is probably a hidden proxy.
  if (request.httpVersion !== '1.0') return checkLocalModeHost(request.headers, url, host, method)
  const message = t('Local mode does not answer over HTTP/1.0, which proxies speak. Set SITE_URL.')
  return { status: 403, code: 'proxied', message }
}

/** Refuses server actions under /api: Next would run one even where no route exists. */
function checkApiRequest(request: RequestHead, path: string): Verdict {
  if (request.headers['next-action'] !== undefined)
    return { status: 400, code: 'no-action', message: t('There are no server actions here.') }
  if (!isMultipart(request) || takesMultipart(path)) return pass
  return { status: 415, code: 'unsupported-body', message: t('Please send a form or application/json.') }
}

function checkActionRequest(request: RequestHead, path: string, { mode, siteUrl }: RequestCheckSettings): Verdict {
  const header = (name: string) => headerOf(request, name)
  if (!passesOriginCheck(header, ownOrigins(mode, siteUrl, header('host'))))
    return {
      status: 403,
      code: 'foreign-origin',
      message: t('This request came from another site, so we didn’t act on it.'),
    }
  const length = header('content-length')
  if (length === null) return { status: 411, code: 'length-required', message: t('Please say how long the body is.') }
  if (takesPictures(path) && isMultipart(request))
    return Number(length) > uploadLimit
      ? {
          status: 413,
          code: 'body-too-large',
          message: t('That file is over 25 MB. Go back and choose a smaller picture.'),
        }
      : pass
  if (Number(length) > largestTextBody)
    return { status: 413, code: 'body-too-large', message: bodyTooLargeMessage(largestTextBody) }
  return pass
}

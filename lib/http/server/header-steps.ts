import { randomBytes } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { BlockList } from 'node:net'
import { clientAddress, isThisMachine } from '#lib/http/client-address'
import { addInternalRequestHeader, type Client, internalClientOf } from '#lib/http/internal-request'
import { ownOrigins, passesOriginCheck } from '#lib/http/origin-check'
import type { RequestContext } from '#lib/http/request-context'
import { headerOf, isApiUrl, pathOf } from '#lib/http/request-url-and-headers'
import { errorBodyFor } from '#lib/http/response/error-and-redirect-pages'
import * as security from '#lib/http/security-headers'
import { isEmbedPath } from '#lib/path-classes'
import type { RequestCheckSettings } from './check-request.ts'
import type { Verdict } from './host-and-path-checks.ts'
import { isStopping } from './shutdown-flag.ts'
import { findProxyHeader } from './untrusted-proxy-warning.ts'

// The steps of request-handler.ts that read or set headers, in their order.

export type Site = RequestCheckSettings & { https: boolean; proxies: BlockList }

export function setCommonHeaders(response: ServerResponse, path: string, { https }: Site): void {
  for (const [name, value] of security.securityHeaders(https)) response.setHeader(name, value)
  response.setHeader('Cross-Origin-Resource-Policy', security.crossOriginResourcePolicyOf(path))
  response.setHeader('Cross-Origin-Opener-Policy', security.crossOriginOpenerPolicyOf(path))

  if (isStopping()) response.setHeader('Connection', 'close')
}

export function sendRefusalOrRedirect(response: ServerResponse, verdict: Exclude<Verdict, { go: true }>): void {
  if ('redirect' in verdict) return void response.writeHead(307, { location: verdict.redirect }).end()

  const { type, body } = errorBodyFor(response.req, verdict)
  if (verdict.allow) response.setHeader('Allow', verdict.allow)
  response.writeHead(verdict.status, { 'content-type': type, 'cache-control': 'no-store' }).end(body)
}

/** Who sent a request. For an internal one, that is the client whose request caused it. */
export function clientOf(request: IncomingMessage, site: Site): Client {
  const original = internalClientOf(request)
  if (original) return original

  return {
    address: clientAddress(request.socket.remoteAddress ?? '', request.headers, site.proxies),
    loopback: isThisMachine(request.socket, site.host) && !findProxyHeader(request.headers),
  }
}

/** Lets any origin read the response (CORS). Removes a cross-site request's cookies, so it gets only public data. */
export function allowAnyOrigin(request: IncomingMessage, response: ServerResponse, { mode, siteUrl }: Site): void {
  const header = (name: string) => headerOf(request, name)
  response.setHeader('Access-Control-Allow-Origin', '*')
  if (!passesOriginCheck(header, ownOrigins(mode, siteUrl, header('host')))) delete request.headers.cookie
}

/**
 * Removes proxy headers and normalizes Host and Origin, which we have already checked. Otherwise Next would compare
 * Origin with X-Forwarded-Host, and build the URL of its internal requests from X-Forwarded-Proto.
 */
export function normalizeHeaders(request: IncomingMessage, site: Site, client: Client): void {
  const { headers } = request
  for (const name of Object.keys(headers))
    if (name.startsWith('x-forwarded-') || name === 'forwarded') delete headers[name]
  if (site.mode === 'production') headers.host = new URL(site.siteUrl).host
  if (headers.origin !== undefined && !isApiUrl(request.url ?? '/'))
    headers.origin = site.mode === 'production' ? site.siteUrl : `http://${headers.host}`
  addInternalRequestHeader(request, client)
}

/** Gives a response that isn't a static file its nonce and content security policy. */
export function setPageHeaders(request: IncomingMessage, context: RequestContext, site: Site): void {
  const { response } = context
  const isEmbed = isEmbedPath(pathOf(request.url ?? '/'))

  context.nonce = randomBytes(16).toString('base64')
  const policy = security.contentSecurityPolicy(context.nonce, site)
  request.headers['content-security-policy'] = policy
  response.setHeader('Content-Security-Policy', isEmbed ? security.embedPolicy : policy)
  // The frame stays empty if a proxy adds this header again, or a policy that forbids frames.
  if (isEmbed) response.removeHeader('X-Frame-Options')

  // Supply a missing User-Agent, or Next would move the metadata out of `<head>`, whatever next.config.ts says.
  if (request.method === 'GET' && !isApiUrl(request.url ?? '/')) request.headers['user-agent'] ||= 'unknown'
}

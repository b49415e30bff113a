import type { IncomingMessage, ServerResponse } from 'node:http'
import { actorOfToken, bearerToken } from '#lib/auth/access-token'
import { readCookie } from '#lib/auth/cookies'
import { actorOfCookieHeader } from '#lib/auth/session'
import { isSiteClosed } from '#lib/auth/site-access'
import { boardDb, db } from '#lib/db/client'
import { env } from '#lib/env'
import { type RequestContext, withRequestContext } from '#lib/http/request-context'
import { headerOf, isApiUrl, pathOf } from '#lib/http/request-url-and-headers'
import { beforeHeaders } from '#lib/http/response/patches'
import { isBoardCommandsPath, isOffPath } from '#lib/path-classes'
import { paths } from '#lib/paths'
import { sendNotFound, sendSignInFirst, sendUnavailable } from './answers.ts'
import { isOpenPath } from './open-paths.ts'

// The one gate of a site for members only. Every request but that for a static file passes it before the page cache and
// any route, also one that the site sends to itself. See docs/internals.md.

/** Why a request may go on: it needs no member on any site, the site is public, or it is a member's. Or it may not. */
export type GateResult = 'open' | 'public-site' | 'member' | 'answered'

const isRead = ({ method }: IncomingMessage) => method === 'GET' || method === 'HEAD'

/** Any page runs any server action, so a page is open only for reading. */
const mayBeServerAction = (request: IncomingMessage) => !isRead(request) && !isApiUrl(request.url ?? '/')

/** A board's commands have their own connections, so that slow pages don't stop votes. The gate must use those too. */
const databaseOf = ({ url = '/' }: IncomingMessage) => (isBoardCommandsPath(pathOf(url)) ? boardDb() : db())

function isOpenRequest(request: IncomingMessage, { loopback }: Pick<RequestContext, 'loopback'>): boolean {
  const path = pathOf(request.url ?? '/')
  if (!mayBeServerAction(request)) return isOpenPath(path)

  // Whoever is at this machine in local mode can sign in as the organizer anyway.
  return path === paths.welcome() && env().mode === 'local' && loopback
}

/** Decides about a request, and answers it if it may not go on. */
export async function passGate(request: IncomingMessage, context: RequestContext): Promise<GateResult> {
  if (isOpenRequest(request, context)) return 'open'

  try {
    return (await isSiteClosed(databaseOf(request))) ? await passClosedSite(request, context) : 'public-site'
  } catch (error) {
    await withRequestContext(context, () => sendUnavailable(request, context, error))
    return 'answered'
  }
}

async function passClosedSite(request: IncomingMessage, context: RequestContext): Promise<GateResult> {
  const { response } = context
  const isMember = (await findMemberId(request)) !== null

  if (isMember && !isOffPath(pathOf(request.url ?? '/'))) {
    keepPrivate(response)
    return 'member'
  }

  withRequestContext(context, () => (isMember ? sendNotFound : sendSignInFirst)(request, response))
  return 'answered'
}

/** Whether a request has neither a session cookie nor an access token, which needs no query to find out. */
export function hasNoCredentials(request: IncomingMessage): boolean {
  return !readCookie(headerOf(request, 'cookie'), 'session') && !bearerToken(headerOf(request, 'authorization'))
}

/** The person behind a request's session or access token. A seat's or guest's cookie doesn't count. */
export async function findMemberId(request: IncomingMessage): Promise<string | null> {
  const signedIn = await actorOfCookieHeader(headerOf(request, 'cookie'), databaseOf(request))
  if (signedIn.kind === 'member') return signedIn.id

  // Anyone can make up a token, unlike a signed cookie, so its query never takes a connection of the boards.
  const token = mayBeServerAction(request) ? null : bearerToken(headerOf(request, 'authorization'))
  const owner = token === null ? null : await actorOfToken(token)
  return owner?.kind === 'member' ? owner.id : null
}

/** Keeps the answer out of shared caches, by rewriting the Cache-Control that its route has set. */
function keepPrivate(response: ServerResponse): void {
  beforeHeaders(response, () => {
    const directives = String(response.getHeader('cache-control') ?? 'no-store').split(',')
    const kept = directives.map((one) => one.trim()).filter((one) => !/^(?:public|private|s-maxage)/.test(one))
    response.setHeader('Cache-Control', ['private', ...kept].join(', '))
  })
}

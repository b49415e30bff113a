import type { IncomingMessage, ServerResponse } from 'node:http'
import { actorOfToken, bearerToken } from '#lib/auth/access-token'
import { actorOfCookieHeader } from '#lib/auth/session'
import { isSiteClosed } from '#lib/db/site-access'
import { env } from '#lib/env'
import type { RequestContext } from '#lib/http/request-context'
import { headerOf, isApiUrl, pathOf } from '#lib/http/request-url-and-headers'
import { paths } from '#lib/paths'
import { sendNotFound, sendSignInFirst, sendUnavailable } from './gate-answers.ts'
import { isOffPath, isOpenPath } from './gate-paths.ts'

// The one gate of a site for members only. Every request passes it before the page cache and any route, also those that
// the site sends to itself. See docs/internals.md.

/** `public`: anyone may have the answer. `private`: only members may. `answered`: the gate has sent the answer. */
export type GateResult = 'public' | 'private' | 'answered'

const isRead = ({ method }: IncomingMessage) => method === 'GET' || method === 'HEAD'

/** Any page runs any server action, so a page is open only for reading. */
const mayBeServerAction = (request: IncomingMessage) => !isRead(request) && !isApiUrl(request.url ?? '/')

/** Whether a request needs no member, on any site. */
export function isOpenRequest(request: IncomingMessage, { loopback }: Pick<RequestContext, 'loopback'>): boolean {
  const path = pathOf(request.url ?? '/')
  if (!mayBeServerAction(request)) return isOpenPath(path)

  // Whoever is at this machine in local mode can sign in as the organizer anyway.
  return path === paths.welcome() && env().mode === 'local' && loopback
}

/** Decides about a request that isn't open, and answers it if it may not go on. */
export async function passGate(request: IncomingMessage, context: RequestContext): Promise<GateResult> {
  const { response } = context

  try {
    if (!(await isSiteClosed())) return 'public'

    const isMember = (await findMemberId(request)) !== null
    if (isMember && !isOffPath(pathOf(request.url ?? '/'))) {
      keepPrivate(response)
      return 'private'
    }

    if (isMember) sendNotFound(request, response)
    else sendSignInFirst(request, response)
  } catch (error) {
    await sendUnavailable(request, context, error)
  }

  return 'answered'
}

/** The person behind a request's session or access token. A seat's or guest's cookie doesn't count. */
export async function findMemberId(request: IncomingMessage): Promise<string | null> {
  const signedIn = await actorOfCookieHeader(headerOf(request, 'cookie'))
  if (signedIn.kind === 'member') return signedIn.id

  const token = mayBeServerAction(request) ? null : bearerToken(headerOf(request, 'authorization'))
  const owner = token === null ? null : await actorOfToken(token)
  return owner?.kind === 'member' ? owner.id : null
}

/** Keeps the answer out of shared caches, whatever its route says. */
function keepPrivate(response: ServerResponse): void {
  const { writeHead } = response

  response.writeHead = (...args: unknown[]) => {
    const directives = String(response.getHeader('cache-control') ?? 'no-store').split(',')
    const kept = directives.map((one) => one.trim()).filter((one) => !/^(?:public|private|s-maxage)/.test(one))
    response.setHeader('Cache-Control', ['private', ...kept].join(', '))

    return Reflect.apply(writeHead, response, args)
  }
}

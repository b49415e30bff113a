import type { ServerResponse } from 'node:http'
import { type Claim, readClaim } from '#domains/board/context/guest-cookie'
import { sessionCookie } from '#lib/auth/session'
import { env } from '#lib/env'
import type { Handler } from '#lib/http/handler/api-operation'
import { withRequestContext } from '#lib/http/request-context'
import { fail, ok, type Result } from '#lib/result'
import { actorOf, type User } from '#tests/season/users'

// Calls route handlers with a user's cookies, and keeps those that they set.

type Route<Params> = (request: Request, context: { params: Promise<Params> }) => Promise<Response>

/** By session and day: making one is slow, and the site's pages would renew it. */
const sessionCookies = new Map<string, string>()

const withoutFlags = (setCookie: string) => setCookie.slice(0, setCookie.indexOf(';'))

async function cookieHeaderOf(user: User): Promise<string> {
  const actor = actorOf(user)
  if (actor.kind !== 'member') return [...user.cookies.values()].join('; ')

  const key = `${actor.sessionId} ${new Date().toDateString()}`
  const session = sessionCookies.get(key) ?? withoutFlags(await sessionCookie(actor.sessionId))
  sessionCookies.set(key, session)
  return [session, ...user.cookies.values()].join('; ')
}

/** What the user's cookies say on an event's board. */
export async function claimOf(user: User, event: { id: string }): Promise<Claim> {
  return readClaim(await cookieHeaderOf(user), event.id)
}

/** Sends a GET request, or with a body a POST request: a plain form for `URLSearchParams`, or else JSON. */
export async function request<Params>(
  user: User,
  route: Route<Params>,
  params: Params,
  body?: object,
): Promise<Response> {
  const isForm = body instanceof URLSearchParams
  const headers = { cookie: await cookieHeaderOf(user), ...(!isForm && { 'content-type': 'application/json' }) }
  const sent = new Request(env().siteUrl, {
    headers,
    ...(body && { method: 'POST', body: isForm ? body : JSON.stringify(body) }),
  })
  const context = { response: { headersSent: true } as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
  const response = await withRequestContext(context, () => route(sent, { params: Promise.resolve(params) }))
  if (response.status >= 500) throw new Error(`A route answered ${response.status}.`)

  for (const line of response.headers.getSetCookie()) {
    const name = line.slice(0, line.indexOf('='))
    if (line.includes('Max-Age=0')) user.cookies.delete(name)
    else user.cookies.set(name, withoutFlags(line))
  }
  return response
}

export async function post<Answer>(
  user: User,
  route: Handler,
  params: Record<string, string>,
  body: object = {},
): Promise<Result<Answer>> {
  const response = await request(user, route, params, body)
  const answer = await response.json()
  return response.ok ? ok(answer) : fail('conflict', answer.code, answer.detail)
}

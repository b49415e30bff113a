import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Handler as Route } from '#lib/http/handler/api-operation'
import { defaultBodyLimit } from '#lib/http/handler/body-limit'
import { type ApiRequest, headerOf } from '#lib/http/request-url-and-headers'
import { singleton } from '#lib/singleton'
import type { Handler } from './request-handler.ts'

// Our request handler calls the busiest routes directly, once Next has loaded them, because Next's routing takes longer
// than processing and saving a vote. Unusual requests to these routes still go through Next.

const routes = singleton('routes-bypassing-next', () => new Map<Route, RegExp>()).value

/** Lets our server call this route directly. Only for POST routes that use no Next APIs and answer briefly. */
export function registerRouteBypassingNext(route: Route): void {
  if (route.operation?.method !== 'POST') throw new Error('Only the handler of a POST can be served directly.')
  routes.set(route, new RegExp(`^${route.operation.path.replaceAll(/\{(\w+)\}/g, '(?<$1>\\w[\\w.-]*)')}$`))
}

/** The handler of the registered route for this request. Only a POST with a short body has one. */
export function findRouteBypassingNext({ method, headers, url = '' }: IncomingMessage): Handler | undefined {
  const isShortPost = method === 'POST' && Number(headers['content-length']) <= defaultBodyLimit
  if (!isShortPost) return undefined

  for (const [route, pattern] of routes) {
    const found = pattern.exec(url)
    if (found) return (request, response) => callRoute(route, { ...found.groups }, request, response)
  }
  return undefined
}

async function callRoute(
  route: Route,
  params: Record<string, string>,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const answer = await (route.withoutResponse ?? route)(await readApiRequest(request), {
    params: Promise.resolve(params),
  })

  response.statusCode = answer.status
  response.setHeaders(answer.headers)
  response.end(answer instanceof Response ? await answer.bytes() : answer.json)
}

/** Only a stream listens to its request's signal, and none bypasses Next. */
const neverAborted = new AbortController().signal

async function readApiRequest(request: IncomingMessage): Promise<ApiRequest> {
  return {
    method: 'POST',
    url: `http://here${request.url}`,
    headers: { get: (name) => headerOf(request, name.toLowerCase()) },
    body: await request.toArray(),
    signal: neverAborted,
  }
}

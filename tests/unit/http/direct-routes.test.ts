import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { operation } from '#lib/http/handler/api-operation'
import { defaultBodyLimit } from '#lib/http/handler/body-limit'
import type { ApiRequest } from '#lib/http/request-url-and-headers'
import { findRouteBypassingNext, registerRouteBypassingNext } from '#lib/http/server/routes-bypassing-next'

const server = createServer(async (request, response) => {
  const route = findRouteBypassingNext(request)
  if (route) return route(request, response)

  await once(request.resume(), 'end')
  response.end('Next')
})
const send = (path: string, init: RequestInit) =>
  fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, { method: 'POST', ...init })

beforeAll(async () => {
  const echo = async (request: ApiRequest, { params }: { params: Promise<object> }) => {
    const body = Buffer.concat(await Array.fromAsync(request.body ?? [])).toString()
    const said = { ...(await params), cookie: request.headers.get('Cookie'), body }
    const headers = new Headers(['a=1', 'b=2'].map((cookie): [string, string] => ['set-cookie', cookie]))
    return Response.json(said, { status: 409, headers })
  }
  const path = '/api/cups/{cupId}/sips'
  registerRouteBypassingNext(
    Object.assign(echo, { operation: operation({ method: 'POST', path, tag: '', summary: '', answers: {} }) }),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
})
afterAll(() => server.close().closeAllConnections())

it('passes parameters, headers and body to the handler, and its whole answer back', async () => {
  const answer = await send('/api/cups/a-1.b/sips', { headers: { cookie: 'c=3' }, body: 'Tee ☕' })
  expect([answer.status, answer.headers.getSetCookie()]).toEqual([409, ['a=1', 'b=2']])
  expect(await answer.json()).toEqual({ cupId: 'a-1.b', cookie: 'c=3', body: 'Tee ☕' })
})

it.each([
  ['another method', '/api/cups/1/sips', { method: 'PUT', body: '{}' }],
  ['another path', '/api/cups/1/sips/2', { body: '{}' }],
  ['a query', '/api/cups/1/sips?x', { body: '{}' }],
  ['an encoded parameter', '/api/cups/%31/sips', { body: '{}' }],
  ['a long body', '/api/cups/1/sips', { body: 'x'.repeat(defaultBodyLimit + 1) }],
  ['a body of unknown length', '/api/cups/1/sips', { body: new Blob(['{}']).stream(), duplex: 'half' }],
])('leaves a request with %s to Next', async (_, path, init) => {
  expect(await (await send(path, init)).text()).toBe('Next')
})

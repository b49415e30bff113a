import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { z } from 'zod'
import { operation } from '#lib/http/handler/api-operation'
import { handleForm } from '#lib/http/handler/handle-form'
import { handle } from '#lib/http/handler/handle-json-route'
import { withRequestContext } from '#lib/http/request-context'
import { webHeadersOf } from '#lib/http/request-url-and-headers'
import { findRouteBypassingNext, registerRouteBypassingNext } from '#lib/http/server/routes-bypassing-next'
import { fail, ok } from '#lib/result'

// A route that bypasses Next gets no whole `Request`. It must still answer as it does with one.

const common = {
  method: 'POST',
  tag: '',
  summary: '',
  answers: {},
  params: z.object({ size: z.enum(['small']) }),
  body: z.strictObject({ drink: z.string().max(9) }),
} as const
const soldOut = fail('conflict', 'sold-out', 'We have none left.')

const routes = {
  json: handle(operation({ ...common, path: '/api/json-cups/{size}', status: 201 }), async ({ body }) =>
    body.drink === 'Cocoa' ? soldOut : ok(body),
  ),
  form: handleForm(
    operation({ ...common, path: '/api/form-cups/{size}', form: true }),
    { name: 'cup', back: () => '/' },
    async ({ body }) => (body.drink === 'Cocoa' ? soldOut : ok({ to: '/', status: 201, json: body })),
  ),
}

/** Calls the route as Next does. Used for URLs that end in `?whole`. */
async function answerWithRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const [, kind, size = ''] = /(json|form)-cups\/(\w+)/.exec(request.url ?? '') ?? []
  const init = { method: 'POST', headers: webHeadersOf(request), body: Buffer.concat(await request.toArray()) }
  const route = routes[kind as keyof typeof routes]
  const answer = await route(new Request(`http://here${request.url}`, init), { params: Promise.resolve({ size }) })

  response.statusCode = answer.status
  response.setHeaders(answer.headers).end(await answer.bytes())
}

const server = createServer((request, response) => {
  const answer = request.url?.endsWith('?whole') ? answerWithRequest : findRouteBypassingNext(request)
  const context = { response, address: '192.0.2.1', loopback: false, nonce: '' }
  return withRequestContext(context, () => answer?.(request, response))
})

beforeAll(async () => {
  for (const route of Object.values(routes)) registerRouteBypassingNext(route)
  await once(server.listen(0, '127.0.0.1'), 'listening')
})
afterAll(() => server.close().closeAllConnections())

type Sent = { size?: string; body?: BodyInit; headers?: Record<string, string> }

async function send(kind: string, query: string, { size = 'small', body = '{"drink":"Tee ☕"}', headers }: Sent) {
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/${kind}-cups/${size}${query}`
  const answer = await fetch(url, {
    method: 'POST',
    redirect: 'manual',
    body,
    headers: { 'content-type': 'application/json', ...headers },
  })
  const [type, caching] = ['content-type', 'cache-control'].map((name) => answer.headers.get(name))

  return { status: answer.status, type, caching, text: await answer.text() }
}

it.each<[string, Sent, number]>([
  ['a valid request', {}, 201],
  ['a browser’s request from another origin', { headers: { origin: 'null', accept: 'text/html' } }, 403],
  ['a refusal', { body: '{"drink":"Cocoa"}' }, 409],
  ['another origin', { headers: { origin: 'https://elsewhere.example.org' } }, 403],
  ['an invalid parameter', { size: 'huge' }, 404],
  ['another content type', { headers: { 'content-type': 'text/plain' } }, 415],
  ['an empty body', { body: '' }, 400],
  ['a body that isn’t UTF-8', { body: new Uint8Array([0x22, 0xff, 0x22]) }, 400],
  ['a body that breaks the schema', { body: '{"drink":"Peppermint tea"}' }, 422],
])('answers %s alike with a whole Request and without', async (_, sent, status) => {
  for (const kind of Object.keys(routes)) {
    const direct = await send(kind, '', sent)

    expect(direct.status, kind).toBe(status)
    expect(direct, kind).toEqual(await send(kind, '?whole', sent))
  }
})

it('answers with JSON that no cache keeps', async () => {
  const answer = { status: 201, type: 'application/json', caching: 'no-store', text: '{"drink":"Tee ☕"}' }
  expect(await send('json', '', {})).toEqual(answer)
})

it('redirects a browser’s form', async () => {
  const headers = { 'content-type': 'application/x-www-form-urlencoded', accept: 'text/html' }
  expect(await send('form', '', { body: 'drink=Tee', headers })).toMatchObject({ status: 303 })
})

import { type IncomingHttpHeaders, request as send } from 'node:http'
import { expect, test } from 'vitest'
import { newId } from '#lib/ids'
import { newProgram, siteUrl } from '#tests/site/support/shared-site'
import { actionIds, pageBeside } from '#tests/support/roles/ask'
import type { World } from '#tests/support/roles/world'
import { freshAddress, signInByApi, signInByMail } from '#tests/support/sites/site'

// Unusual requests as data: each method, each kind of URL, each kind of body. No response may be a 5xx, and refusals under
// /api must be problem+json.

type Sent = { method: string; path: string; headers?: Record<string, string>; body?: string }
type Answer = { status: number; headers: IncomingHttpHeaders; text: string }

const methods = ['GET', 'HEAD', 'POST', 'OPTIONS', 'TRACE', 'PROPFIND', 'PUT', 'PATCH', 'DELETE']
const pages = ['/', '/settings', '/events', '/events/none', '/nothing', '/sign-in?to=/..//evil.example', '/local/mail']
const apis = [
  '/api',
  '/api/',
  '/api/nothing',
  '/api/time',
  '/api/events',
  '/api/sign-in',
  '/api/boards/none',
  '/%61pi/x',
]
const others = [
  '/favicon.ico',
  '/_next/static/none.js',
  '/_next/image?url=x',
  '/_next/data/x/y.json',
  '/_global-error',
  '/_global-error.rsc',
  '/%5Fglobal-error',
  '/_not-found',
  '/_error',
  '/404',
  '/500',
  '/local/empty-route',
  '/logo',
  '/events/none/calendar.ics',
  '//nothing',
  '/nothing/%2e%2e/x',
]

const multipart = 'multipart/form-data; boundary=x'
const part = (...parts: [string, string][]) =>
  `${parts.map(([name, value]) => `--x\r\nContent-Disposition: form-data; name="${name}"\r\n\r\n${value}\r\n`).join('')}--x--\r\n`

const bodies: [string, Record<string, string>, string][] = [
  ['nothing', {}, ''],
  ['junk', { 'content-type': 'text/plain' }, 'junk'],
  ['half of JSON', { 'content-type': 'application/json' }, '{"a"'],
  ['JSON of the wrong shape', { 'content-type': 'application/json' }, '[null]'],
  ['a form', { 'content-type': 'application/x-www-form-urlencoded' }, 'a=b&__proto__=1'],
  ['an empty multipart', { 'content-type': multipart }, ''],
  ['a broken multipart', { 'content-type': multipart }, 'junk'],
  ['a multipart without a boundary', { 'content-type': 'multipart/form-data' }, 'junk'],
  ['a multipart without an action', { 'content-type': multipart }, part(['a', 'b'])],
  ['a multipart with an unknown action', { 'content-type': multipart }, part(['$ACTION_ID_abc', ''])],
  ['a multipart with half a reference', { 'content-type': multipart }, part(['$ACTION_REF_1', ''])],
  ['an unknown action', { 'next-action': 'abc' }, '[]'],
  ['an action named like a method', { 'next-action': 'toString' }, '[]'],
  ['an action of an opaque origin', { 'next-action': 'abc', origin: 'null', 'sec-fetch-site': 'same-origin' }, '[]'],
  ['an action of another site', { 'next-action': 'abc', origin: 'https://evil.example' }, '[]'],
  ['an action already forwarded', { 'next-action': 'abc', 'x-action-forwarded': '1' }, '[]'],
  ['a router state that is none', { rsc: '1', 'next-router-state-tree': 'junk' }, ''],
  ['a router state of the wrong shape', { rsc: '1', 'next-router-state-tree': '%7B%7D' }, ''],
]

/** Arguments that no one can read: they are refused before any action runs. */
const unreadable = ['', 'junk', '["$K1","$Q2"]', '["$F1"]', '["$h1"]', '"x"']

const base = new URL(siteUrl)

/** Sends a request unchanged, because browsers and fetch normalize requests. */
function ask({ method, path, headers = {}, body }: Sent): Promise<Answer> {
  const length = body === undefined ? {} : { 'content-length': String(Buffer.byteLength(body)) }
  return new Promise((resolve, reject) => {
    const options = { hostname: base.hostname, port: base.port, method, path, headers: { ...headers, ...length } }
    const sent = send(options, (answer) => {
      let text = ''
      answer.setEncoding('utf8').on('data', (piece: string) => {
        text += piece
      })
      answer.on('end', () => resolve({ status: answer.statusCode ?? 0, headers: answer.headers, text }))
    })
    sent.on('error', reject).end(body)
  })
}

/** The requests that ended in a 5xx or without a response. */
async function breakdowns(all: [string, Sent][]): Promise<string[]> {
  const found: string[] = []
  for (const [what, sent] of all) {
    const status = await ask(sent).then(
      (answer) => answer.status,
      (error) => String(error),
    )
    if (typeof status !== 'number' || status >= 500) found.push(`${what}: ${status}`)
  }
  return found
}

/** Every server action, with a page that has it: other pages pass a call on, and hide how it fails. */
const actions = () =>
  [...actionIds()].map(([file, id]) => ({
    id,
    name: file.split(' ').at(-1) ?? '',
    path: pageBeside(file, { event: { id: newId(), slug: 'none' } } as World),
  }))

const form = { 'content-type': multipart }
const plain = { 'content-type': 'text/plain;charset=UTF-8' }

/** Arguments of the wrong kind. The first two break an action that uses its form without checking it. */
const wrongArguments: [string, Record<string, string>, string][] = [
  ['no arguments', plain, '[]'],
  ['a form that lacks a part', form, part(['0', '["$K1"]'])],
  ['objects', plain, '[{},{}]'],
  ['a promise', plain, '["$@1"]'],
  ['nulls', plain, '[null,null]'],
  ['no list', plain, '{}'],
]

/** Every server action, sent with this cookie. Each gets the first `always` wrong arguments, and one of the others in turn. */
function brokenActions(cookie: string, always: number): [string, Sent][] {
  const inTurn = wrongArguments.length - always

  return actions().flatMap(({ id, name, path }, turn) =>
    wrongArguments
      .filter((_, at) => at < always || at === always + (turn % inTurn))
      .map(([what, headers, body]): [string, Sent] => [
        `${name} with ${what}`,
        { method: 'POST', path, headers: { cookie, 'next-action': id, ...headers }, body },
      ]),
  )
}

test('no method causes a server error at any URL', async () => {
  const all = [...pages, ...apis, ...others].flatMap((path) =>
    methods.map((method): [string, Sent] => [
      `${method} ${path}`,
      { method, path, ...(method === 'POST' && { body: '' }) },
    ]),
  )
  expect(await breakdowns(all)).toEqual([])
})

test('no body causes a server error at any URL', async () => {
  const all = [...pages, ...apis, ...others].flatMap((path) =>
    bodies.map(([what, headers, body]): [string, Sent] => [
      `${what} to ${path}`,
      { method: 'POST', path, headers, body },
    ]),
  )
  expect(await breakdowns(all)).toEqual([])
})

test('no malformed server action causes a server error, for visitors and organizers', async () => {
  await using request = await newProgram()
  expect(actions().length).toBeGreaterThan(5)
  expect(await breakdowns(brokenActions('', 0))).toEqual([])
  await signInByApi(request, 'organizer')
  const cookie = (await request.storageState()).cookies.map(({ name, value }) => `${name}=${value}`).join('; ')
  // Without the actions that sign out: they need no argument and would end the sessions of this and other tests.
  const staying = brokenActions(cookie, 2).filter(([what]) => !/^(leave|endTheOthers)/.test(what))
  expect(await breakdowns(staying)).toEqual([])
})

test('a server action whose arguments no one can read is refused, also when another page passes it on', async () => {
  for (const { id, path } of actions().filter(({ name }) => ['askForAddress', 'withdraw'].includes(name))) {
    const reference = part(['$ACTION_REF_1', ''], ['$ACTION_1:0', `{"id":"${id}","bound":"$@9"}`])
    const calls: [string, Record<string, string>, string][] = [
      ...unreadable.map((body): [string, Record<string, string>, string] => [
        body,
        { ...plain, 'next-action': id },
        body,
      ]),
      ['a broken multipart', { ...form, 'next-action': id }, 'junk'],
      ['a bound argument that is missing', form, reference],
    ]
    for (const [what, headers, body] of calls) {
      expect((await ask({ method: 'POST', path, headers, body })).status, `${what} to ${path}`).toBe(400)
      expect((await ask({ method: 'POST', path: '/settings', headers, body })).status, what).toBeLessThan(500)
    }
  }
})

test('unsupported methods get 405 with the allowed ones', async () => {
  for (const [method, path, allow] of [
    ['POST', '/api/time', 'GET, HEAD, OPTIONS'],
    ['GET', '/api/sign-in', 'POST, OPTIONS'],
    ['PUT', '/api/time', 'GET, HEAD, POST, OPTIONS'],
    ['TRACE', '/api', 'GET, HEAD, POST, OPTIONS'],
  ] as const) {
    const headers = { 'accept-encoding': 'gzip' }
    const answer = await ask({ method, path, headers, ...(method === 'POST' && { body: '' }) })
    expect([answer.status, answer.headers.allow], `${method} ${path}`).toEqual([405, allow])
    expect(answer.headers['content-type']).toBe('application/problem+json')
    expect(JSON.parse(answer.text)).toMatchObject({ status: 405, code: 'no-such-method' })
  }
  expect(await ask({ method: 'OPTIONS', path: '/api/time' })).toMatchObject({ status: 204, text: '' })
})

test('unknown URLs under /api get problem+json, and run no server actions', async () => {
  for (const path of ['/api', '/api/nothing', '/api/events/a/b/c']) {
    const answer = await ask({ method: 'GET', path })
    expect([answer.status, JSON.parse(answer.text).code], path).toEqual([404, 'not-found'])
    expect(answer.text, path).toContain('/api/openapi.json')
    const action = await ask({ method: 'POST', path, headers: { 'next-action': 'abc' }, body: '[]' })
    expect([action.status, JSON.parse(action.text).code], path).toEqual([400, 'no-action'])
  }
})

test('a server action with a redirect includes the next page in its response', async () => {
  await using request = await newProgram()
  // A person of its own, since this ends all of their sessions.
  await signInByMail(request, freshAddress('lea'), 'Lea')
  const id = actionIds().get('(account)/settings/actions.ts leaveEverywhere') ?? ''
  const answer = await request.post('/settings', {
    headers: { ...plain, 'next-action': id, accept: 'text/x-component', origin: base.origin },
    data: '[]',
    maxRedirects: 0,
  })
  expect(answer.headers()['x-action-redirect']).toMatch(/^\/;/)
  expect(answer.headers()['content-type']).toMatch(/^text\/x-component/)
  expect(await answer.text()).toContain('site-footer')
})

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { type Handler, type Handlers, makeRequestHandler } from '#lib/http/server/request-handler'

const saying =
  (name: string): Handler =>
  async (_request, response) =>
    void response.end(name)

const production: Handlers = {
  sendStaticFile: saying('static file'),
  findRouteBypassingNext: ({ url }) => (url === '/api/votes' ? saying('route') : undefined),
  next: saying('Next'),
}

async function whoAnswers(handlers: Handlers, path: string): Promise<string> {
  const server = createServer(makeRequestHandler(false, new Set(['/cup.svg']), handlers)).listen(0, '127.0.0.1')
  onTestFinished(() => server.close().closeAllConnections())
  await once(server, 'listening')

  const answer = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`)
  return answer.text()
}

it.each([
  ['/_next/static/chunks/a.js', 'static file'],
  ['/cup.svg', 'Next'],
  ['/api/votes', 'route'],
  ['/api/events', 'Next'],
  ['/about', 'Next'],
])('passes %s to the handler "%s"', async (path, name) => {
  expect(await whoAnswers(production, path)).toBe(name)
})

it.each(['/_next/static/chunks/a.js', '/api/votes'])('passes %s to Next if there is no other handler', async (path) => {
  expect(await whoAnswers({ next: saying('Next') }, path)).toBe('Next')
})

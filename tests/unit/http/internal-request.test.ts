import type { IncomingMessage } from 'node:http'
import { expect, it } from 'vitest'
import { addInternalRequestHeader, internalClientOf } from '#lib/http/internal-request'

const asked = (headers: Record<string, string>) => ({ headers }) as unknown as IncomingMessage

it('recognizes only requests that this process sent to itself', () => {
  const request = asked({ 'x-quorum-inside': 'guessed' })
  expect(internalClientOf(request)).toBeNull()
  addInternalRequestHeader(request, { address: '9.9.9.9', loopback: false })
  expect(internalClientOf(request)).toEqual({ address: '9.9.9.9', loopback: false })
  const mark = String(request.headers['x-quorum-inside'])
  expect(internalClientOf(asked({}))).toBeNull()
  expect(internalClientOf(asked({ 'x-quorum-inside': '' }))).toBeNull()
  expect(internalClientOf(asked({ 'x-quorum-inside': `é${mark.slice(1)}` }))).toBeNull()
  expect(
    internalClientOf(asked({ 'x-quorum-inside': `${mark.startsWith('a') ? 'b' : 'a'}${mark.slice(1)}` })),
  ).toBeNull()
})

it.each([
  { address: '127.0.0.1', loopback: true },
  { address: '127.0.0.1', loopback: false },
  { address: '', loopback: true },
])('passes on whether the client is on this machine, whatever its address: %o', (client) => {
  const request = asked({})
  addInternalRequestHeader(request, client)

  expect(internalClientOf(request)).toEqual(client)
})
